/** Word's number formats (`ST_NumberFormat` in ECMA-376). */

/** Returns undefined if the format cannot express the number. */
type NumberFormat = (number: number) => string | undefined;

/** The largest number written in a non-decimal format. Anything larger is a year or a code. */
const maxSpelledNumber = 3999;

/** Returns null if the format is unknown, or cannot express the number. */
export function numeralOf(number: number, format = 'decimal'): string | null {
  if (format === 'none' || format === 'bullet') return '';
  if (format === 'decimal' || format === 'decimalHalfWidth') return String(number);
  if (format === 'decimalZero') return String(number).padStart(2, '0');
  if (number < 1 || number > maxSpelledNumber) return null;
  return formats.get(format)?.(number) ?? null;
}

/** After z, Word continues with aa, bb and cc. */
function alphabetic(letters: string): NumberFormat {
  return (number) => letters.charAt((number - 1) % letters.length).repeat(Math.ceil(number / letters.length));
}

function fixed(signs: string): NumberFormat {
  return (number) => signs[number - 1];
}

function digitByDigit(digits: string): NumberFormat {
  return (number) => String(number).replace(/\d/g, (digit) => digits.charAt(Number(digit)));
}

/** The Chinese and Japanese formats agree up to 99, and differ in how they write hundreds. */
function belowHundred(format: NumberFormat): NumberFormat {
  return (number) => (number < 100 ? format(number) : undefined);
}

function chinese(digits: string, units: string): NumberFormat {
  return (number) => {
    const places = Array.from(String(number), Number).map((digit, index, { length }) =>
      digit === 0 ? '零' : digits.charAt(digit - 1) + units.charAt(length - index - 2),
    );
    return places
      .join('')
      .replace(/零+/g, '零')
      .replace(/零$|^一(?=十)/g, '');
  };
}

const romanValues = {
  M: 1000,
  CM: 900,
  D: 500,
  CD: 400,
  C: 100,
  XC: 90,
  L: 50,
  XL: 40,
  X: 10,
  IX: 9,
  V: 5,
  IV: 4,
  I: 1,
};

function roman(number: number): string {
  let numeral = '';
  let rest = number;
  for (const [letters, value] of Object.entries(romanValues)) {
    numeral += letters.repeat(Math.floor(rest / value));
    rest %= value;
  }
  return numeral;
}

const counting = chinese('一二三四五六七八九', '十百千');
const circled = fixed('①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳');

/** The supported formats. Ordinals such as “First” and “1st” are left out, because they depend on the text's language. */
const formats = new Map(
  Object.entries<NumberFormat>({
    upperRoman: roman,
    lowerRoman: (number) => roman(number).toLowerCase(),
    upperLetter: alphabetic('ABCDEFGHIJKLMNOPQRSTUVWXYZ'),
    lowerLetter: alphabetic('abcdefghijklmnopqrstuvwxyz'),
    russianUpper: alphabetic('АБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЫЭЮЯ'),
    russianLower: alphabetic('абвгдежзиклмнопрстуфхцчшщыэюя'),
    chicago: alphabetic('*†‡§'),
    decimalFullWidth: digitByDigit('０１２３４５６７８９'),
    decimalEnclosedCircle: circled,
    decimalEnclosedCircleChinese: circled,
    decimalEnclosedParen: (number) => `(${number})`,
    decimalEnclosedFullstop: (number) => `${number}.`,
    chineseCountingThousand: counting,
    taiwaneseCountingThousand: counting,
    chineseCounting: belowHundred(counting),
    taiwaneseCounting: belowHundred(counting),
    japaneseCounting: belowHundred(counting),
    chineseLegalSimplified: chinese('壹贰叁肆伍陆柒捌玖', '拾佰仟'),
    ideographLegalTraditional: chinese('壹貳參肆伍陸柒捌玖', '拾佰仟'),
    ideographDigital: digitByDigit('〇一二三四五六七八九'),
    ideographEnclosedCircle: fixed('㈠㈡㈢㈣㈤㈥㈦㈧㈨㈩'),
    ideographTraditional: fixed('甲乙丙丁戊己庚辛壬癸'),
    ideographZodiac: fixed('子丑寅卯辰巳午未申酉戌亥'),
    ganada: fixed('가나다라마바사아자차카타파하'),
  }),
);
