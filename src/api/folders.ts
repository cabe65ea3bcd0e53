/** The result of importing a folder of Markdown files. */
export interface ImportReport {
  /** The titles of the new notes. */
  readonly imported: readonly string[];
  /** The number of files that already existed as notes. */
  readonly skipped: number;
  /** The number of different images in these notes. */
  readonly images: number;
  /** At most 500 of each kind. */
  readonly remarks: readonly ImportRemark[];
  /** The number of further remarks. */
  readonly omittedRemarks: number;
}

/** Describes something that was left out or changed. */
export interface ImportRemark {
  readonly kind: ImportRemarkKind;
  /** Relative to the imported folder, with `/`. */
  readonly file: string;
  /** The address of a link, or the new title. */
  readonly detail?: string;
}

export type ImportRemarkKind =
  | 'unreadable'
  | 'not-text'
  | 'too-long' // for a note
  | 'symbolic-link'
  | 'hidden' // the name begins with a dot
  | 'other-file' // neither Markdown nor an image that a note shows
  | 'image-rejected' // because of its format or size
  | 'images-full' // the cluster has no space for this image
  | 'missing-target' // a link or image refers to a file that is not in the folder
  | 'other-encoding' // imported, but the encoding was guessed
  | 'converted' // imported, but an export has other bytes than the file
  | 'renamed'; // imported, but another note has its title

/** A folder that this laptop keeps up to date with all notes. */
export interface MirrorLine {
  readonly folder: string;
  /** The files that someone changed. The mirror leaves them alone. */
  readonly changedFiles: readonly string[];
  /** True if the folder is missing or rejects writes. The mirror retries every 5 s. */
  readonly isFailing: boolean;
}
