/** The installers of a release. The build gives them these names, and the app links to them. */
export const installerFormats = ['deb', 'rpm', 'tar.gz', 'AppImage', 'exe', 'dmg'] as const;
export type InstallerFormat = (typeof installerFormats)[number];

/** The name of the file that holds an `InstalledRelease`, in the `resources` folder of a packaged app. */
export const releaseFileName = 'release.json';

export interface InstalledRelease {
  readonly version: string;
  /** The kind of installer that it came from. Absent for an installation by npm. */
  readonly format?: InstallerFormat | undefined;
}

const architectures: Partial<Record<InstallerFormat, Readonly<Record<string, string>>>> = {
  deb: { x64: 'amd64' },
  rpm: { x64: 'x86_64', arm64: 'aarch64' },
  AppImage: { x64: 'x86_64' },
};

/** Translates Node's name of an architecture. */
export function architectureIn(format: InstallerFormat, arch: string): string {
  return architectures[format]?.[arch] ?? arch;
}

export function installerName(format: InstallerFormat, version: string, arch: string): string {
  const architecture = architectureIn(format, arch);
  switch (format) {
    case 'deb':
      return `raftpad_${version}_${architecture}.deb`;
    case 'rpm':
      return `raftpad-${version}.${architecture}.rpm`;
    case 'tar.gz':
      return `raftpad-${version}-${architecture}.tar.gz`;
    case 'AppImage':
    case 'exe':
    case 'dmg':
      // electron-builder names these after `artifactName`.
      return `Raftpad-${version}-${architecture}.${format}`;
  }
}
