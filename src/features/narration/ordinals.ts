const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth']
const ENDINGS = ['th', 'st', 'nd', 'rd']

export const ordinalOf = (n: number): string =>
  ORDINALS[n - 1] ?? `${n}${(Math.floor(n / 10) % 10 !== 1 && ENDINGS[n % 10]) || 'th'}`

/** A prefix such as `second ` for each key that occurs several times. It is empty for the others. */
export function ordinalsOf(keys: readonly string[]): string[] {
  const totals = new Map<string, number>()
  const places = keys.map((key) => {
    const place = (totals.get(key) ?? 0) + 1
    totals.set(key, place)
    return { key, place }
  })
  return places.map(({ key, place }) => (totals.get(key) === 1 ? '' : `${ordinalOf(place)} `))
}
