const pending = new Set<Promise<unknown>>()

/** Every opening of a run, step or page that does not finish at once passes through here, so that tests can wait for it. */
export function willOpen(opening: Promise<unknown>): void {
  pending.add(opening)
  void opening.finally(() => pending.delete(opening))
}

export const isOpening = (): boolean => pending.size > 0

/** Resolves when the runs that the user has asked for have opened, or failed to. */
export async function allOpened(): Promise<void> {
  while (pending.size > 0) await Promise.allSettled(pending)
}
