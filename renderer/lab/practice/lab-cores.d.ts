/** See build/bundles/lab-cores.ts. */
declare module 'virtual:lab-cores' {
  export const cores: import('../../../src/simulation/lab/bugs.ts').LabCores;
}
