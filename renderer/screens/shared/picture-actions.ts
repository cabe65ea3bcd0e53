/** What the user can do with an image or a diagram. Each resolves to a message for them, or to null if they cancel. */
export interface PictureActions {
  copy(): Promise<string | null>;
  save(): Promise<string | null>;
}
