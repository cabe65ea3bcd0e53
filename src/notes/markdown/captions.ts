const imageExtension = /\.(?:png|jpe?g|gif|webp|heic|avif|bmp|tiff?)$/i;
/** The names that cameras, screenshot tools and the clipboard give. Imports and earlier releases leave out their extension. */
const generatedName =
  /^(?:image$|(?:img|dsc[fn]?|pxl|(?:pasted |whatsapp )?image|screen ?shot(?: from)?|截屏|屏幕截图|微信图片)[ _-]?\d{4}(?:[\d\s_.:()-]|at|[ap]m)*$)/i;

/** Returns true if the description of a picture is only the name of its file, such as `plan.png` or `IMG_2041`. That is no caption. */
export function isFileName(description: string): boolean {
  return imageExtension.test(description) || generatedName.test(description);
}
