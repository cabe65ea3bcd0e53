/** The code pages of DOS, in which Windows still writes the names in a ZIP file. The Encoding Standard has only the Russian one. */

const range = (first: number, last: number): string =>
  String.fromCharCode(...Array.from({ length: last - first + 1 }, (_, step) => first + step));

/** The characters of the bytes from 128 on. `_` stands for the lines and symbols that no name has. */
const upperHalves: Readonly<Partial<Record<string, string>>> = {
  cp850: [
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø_Ø_ƒáíóúñÑªº¿____¡«»_____ÁÂÀ________',
    '______ãÃ________ðÐÊËÈıÍÎÏ_____Ì_ÓßÔÒõÕ_þÞÚÛÙýÝ_______§__°',
  ].join(''),
  cp852: [
    'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ_čáíóúĄąŽžĘę_źČş«»_____ÁÂĚŞ____Żż_',
    '______Ăă________đĐĎËďŇÍÎě____ŢŮ_ÓßÔŃńňŠšŔÚŕŰýÝţ____ˇ_§__°__űŘř',
  ].join(''),
  cp857: [
    'ÇüéâäàåçêëèïîıÄÅÉæÆôöòûùİÖÜø_ØŞşáíóúñÑĞğ¿____¡«»_____ÁÂÀ________',
    '______ãÃ________ºªÊËÈ_ÍÎÏ_____Ì_ÓßÔÒõÕ___ÚÛÙìÿ_______§__°',
  ].join(''),
  cp775: [
    'ĆüéāäģåćłēŖŗīŹÄÅÉæÆōöĢ_ŚśÖÜø_Ø__ĀĪóŻżź_______Ł«»_____ĄČĘĖ____ĮŠ_',
    '______ŲŪ_______Žąčęėįšųūž_______ÓßŌŃõÕ_ńĶķĻļņĒŅ______§__°',
  ].join(''),
  cp737: [
    'ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩαβγδεζηθικλμνξοπρσςτυφχψ________________',
    '________________________________ωάέήϊίόύϋώΆΈΉΊΌΎΏ___ΪΫ__°',
  ].join(''),
  cp862: [
    range(0x5d0, 0x5ea),
    '____ƒáíóúñÑªº¿____¡«»___________________________________________',
    '_____αßΓπΣσ_τΦΘΩδ_φε_________°',
  ].join(''),
  cp720: [
    '__éâ_à_çêëèïî______ô_',
    range(0x640, 0x640),
    'ûù',
    range(0x621, 0x624),
    '_',
    range(0x625, 0x635),
    '«»________________________________________________',
    range(0x636, 0x63a),
    range(0x641, 0x641),
    '_',
    range(0x642, 0x64a),
    '________°',
  ].join(''),
};

/** `encoding`: a code page of this file, or a label of the Encoding Standard. Invalid bytes become U+FFFD. */
export function decoderFor(encoding: string): (bytes: Uint8Array) => string {
  const upperHalf = upperHalves[encoding]?.replaceAll('_', '\ufffd');
  if (upperHalf === undefined) {
    const decoder = new TextDecoder(encoding);
    return (bytes) => decoder.decode(bytes);
  }
  const characterOf = (byte: number): string =>
    byte < 128 ? String.fromCharCode(byte) : (upperHalf[byte - 128] ?? '\ufffd');
  return (bytes) => Array.from(bytes, characterOf).join('');
}
