export function count(files: readonly string[]): { passed: number; failed: string[]; skipped: number }
export function slowestFiles(files: readonly string[], most: number): string[]
