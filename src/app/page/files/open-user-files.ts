import { willOpen } from '../../core/open/pending.ts'

/** Opens a user's file, such as a scenario or history. Unsupported files produce an error notice. */
export const openUserFiles = (files: readonly File[], folders: readonly FileSystemEntry[] = []): void =>
  willOpen(import('./open-files.ts').then((code) => code.openFiles(files, folders)))
