import type { Pair } from '../../files/comparison/comparison.ts'
import type { Arrival } from './arrival.ts'

/** Reports whether a shared comparison reproduced its fingerprints. */
export function Arrived({ arrival, names }: { arrival: Arrival; names: Pair<string> }) {
  const strayed = arrival.strayed.flatMap((one, i) => (one === null ? [] : [{ ...one, name: names[i] as string }]))
  if (strayed.length === 0)
    return (
      <p role="status" className="dim">
        This is the moment that was shared: the fingerprints of both are the same.
      </p>
    )
  return (
    <p role="alert" className="problem">
      {strayed
        .map(
          ({ name, here, shared }) =>
            `${name} came to another state: its fingerprint is ${here} here, and was ${shared}.`,
        )
        .join(' ')}
    </p>
  )
}
