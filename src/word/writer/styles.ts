/**
 * The document's styles. They are named, so that people can restyle it in Word. The colours match the app's light
 * theme.
 */
import type { IBorderOptions, ISectionPropertiesOptions, IShadingAttributesProperties, IStylesOptions } from 'docx';
import type { Paper } from '../../api/shared/region.ts';
import type { CalloutTone } from '../../markdown/callouts.ts';

/** Word measures in twips, which are 1/20 of a point. This is A4 less two margins of 20 mm. */
export const textWidthTwips = 9_638;
const paperSizes = { A4: { width: 11_906, height: 16_838 }, Letter: { width: 12_240, height: 15_840 } } as const;

/** The text has the same width on every paper. */
export function pageOf(paper: Paper): NonNullable<ISectionPropertiesOptions['page']> {
  const size = paperSizes[paper];
  const side = (size.width - textWidthTwips) / 2;
  return { size, margin: { top: 1_134, right: side, bottom: 1_134, left: side, footer: 567 } };
}

export const indentTwips = 400;
export const tableFontPoints = { usual: 10, small: 7 } as const;

export const styleIds = {
  title: 'Title',
  heading: (level: number): string => `Heading${level}`,
  text: 'BodyText',
  listItem: 'ListParagraph',
  quote: 'Quote',
  codeBlock: 'CodeBlock',
  cell: 'TableText',
  smallCell: 'SmallTableText',
  gap: 'GapAfterTable',
  footnote: 'FootnoteText',
  footnoteNumber: 'FootnoteReference',
  link: 'Hyperlink',
  code: 'Code',
  small: 'SmallText',
} as const;

export const colours = { ink: '1F2328', muted: '4F565F', accent: '0F6D65', line: 'B5B0A4', box: 'F3F1EB' } as const;

export const calloutColours: Readonly<Record<CalloutTone, { readonly ink: string; readonly fill: string }>> = {
  note: { ink: '1A5FD0', fill: 'EFF4FC' },
  tip: { ink: colours.accent, fill: 'EEF5F4' },
  warning: { ink: '865000', fill: 'F7F3ED' },
  danger: { ink: 'B3261E', fill: 'FAF0EF' },
  example: { ink: '7B3FC4', fill: 'F6F2FB' },
  quote: { ink: colours.muted, fill: 'F3F3F4' },
};

export const hairline: IBorderOptions = { style: 'single', size: 4, color: colours.line };
export const shadingOf = (fill: string): IShadingAttributesProperties => ({ type: 'clear', color: 'auto', fill });

const monospace = { ascii: 'Consolas', hAnsi: 'Consolas' };
/** In 240ths of a line. Without `lineRule`, LibreOffice clips pictures to this height. */
const lineSpacing = { line: 264, lineRule: 'auto' } as const;
/** A border is the only way to pad a shaded paragraph. */
const padding: IBorderOptions = { style: 'single', size: 4, space: 4, color: colours.box };
const halfPoints = (points: number): number => 2 * points;

const heading = (level: number, points: number) => ({
  run: { size: halfPoints(points), bold: true, italics: false, color: colours.ink },
  paragraph: { spacing: { before: 280, after: 80 }, keepNext: true, outlineLevel: level - 1 },
});

const cellText = (points: number) => ({
  basedOn: 'Normal',
  run: { size: halfPoints(points) },
  paragraph: { spacing: { before: 40, after: 40 } },
});

export const styles: IStylesOptions = {
  default: {
    document: {
      run: {
        size: halfPoints(11),
        font: { ascii: 'Calibri', hAnsi: 'Calibri', eastAsia: 'Microsoft YaHei', cs: 'Arial' },
        language: { eastAsia: 'zh-CN' },
      },
    },
    title: {
      run: { size: halfPoints(24), bold: true, color: colours.ink },
      paragraph: { spacing: { after: 240 }, keepNext: true, outlineLevel: 0 },
    },
    heading1: heading(1, 18),
    heading2: heading(2, 15),
    heading3: heading(3, 13),
    heading4: heading(4, 11),
    heading5: heading(5, 11),
    heading6: heading(6, 11),
    listParagraph: { paragraph: { spacing: { after: 80, ...lineSpacing } } },
    hyperlink: { run: { color: colours.accent, underline: {} } },
  },
  paragraphStyles: [
    { id: styleIds.text, name: 'Body Text', basedOn: 'Normal', paragraph: { spacing: { after: 140, ...lineSpacing } } },
    { id: styleIds.quote, name: 'Quote', basedOn: styleIds.text, run: { color: colours.muted } },
    {
      id: styleIds.codeBlock,
      name: 'Code Block',
      basedOn: 'Normal',
      run: { font: monospace, size: halfPoints(9), noProof: true },
      paragraph: {
        shading: shadingOf(colours.box),
        border: { top: padding, right: padding, bottom: padding, left: padding },
        spacing: { after: 140 },
      },
    },
    { id: styleIds.cell, name: 'Table Text', ...cellText(tableFontPoints.usual) },
    { id: styleIds.smallCell, name: 'Small Table Text', ...cellText(tableFontPoints.small) },
    { id: styleIds.gap, name: 'Gap After Table', basedOn: 'Normal', run: { size: halfPoints(6) } },
  ],
  characterStyles: [
    { id: styleIds.code, name: 'Code', run: { font: monospace, shading: shadingOf(colours.box), noProof: true } },
    { id: styleIds.small, name: 'Small Text', run: { size: halfPoints(9), color: colours.muted } },
  ],
};
