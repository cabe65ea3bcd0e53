/** Constants that build/bundles/vite-config.ts inserts. */
declare const __APP_VERSION__: string;
declare const __RELEASE_PAGE__: string | null;
declare const __PINNED_ELECTRON_MAJOR__: number;
