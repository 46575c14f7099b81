/** Both `env` and `world` say which version of the lab a run follows. */
export interface Versioned {
  readonly labVersion: number
}

/** A test for behaviour that this version of a lab introduced. Runs of earlier versions replay without it. */
export const fromVersion =
  (first: number) =>
  (run: Versioned): boolean =>
    run.labVersion >= first
