/** Constants that build/bundles/vite-config.ts inserts. */
declare const __APP_VERSION__: string;
/** True only under `npm run dev`. Other builds drop the code behind it. */
declare const __DEVELOPMENT__: boolean;
declare const __RELEASE_PAGE__: string | null;
declare const __PINNED_ELECTRON_MAJOR__: number;
