/** What the user can do with an image or a diagram. Each action reports its own result. */
export interface PictureActions {
  copy(): Promise<void>;
  save(): Promise<void>;
}
