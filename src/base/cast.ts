import { ownNamesNow, who } from './names.ts'

/** The people on all stages. `hue` is the colour of the shirt, and of whatever belongs to that person. */
export const CAST = [
  { name: 'Ada', hue: 4, hairstyle: 'long', hair: '#57382b', skin: '#efc19c' },
  { name: 'Ben', hue: 2, hairstyle: 'curls', hair: '#45362f', skin: '#c08a5f' },
  { name: 'Cleo', hue: 3, hairstyle: 'bun', hair: '#b06a35', skin: '#f9dcc4' },
  { name: 'Dev', hue: 1, hairstyle: 'cropped', hair: '#46414f', skin: '#e0aa7e' },
  { name: 'Eve', hue: 5, hairstyle: 'ponytail', hair: '#c99a45', skin: '#f6d2b4' },
  { name: 'Finn', hue: 6, hairstyle: 'parted', hair: '#6b4428', skin: '#f6d2b4' },
  { name: 'Gia', hue: 7, hairstyle: 'long', hair: '#2f2a36', skin: '#b07a52' },
  { name: 'Hugo', hue: 0, hairstyle: 'cropped', hair: '#b9582b', skin: '#f9dcc4' },
  { name: 'Iris', hue: 4, hairstyle: 'bun', hair: '#9a9aa6', skin: '#e0aa7e' },
] as const

export type CastMember = (typeof CAST)[number]

/** The member for a name, or for a numbered id such as `c2`. Another name, such as Alice, goes by its initial. */
export function castOf(person: string): CastMember {
  // A renamed client keeps its looks.
  const id = Object.keys(ownNamesNow()).find((one) => who(one) === person) ?? person
  const number = Number(/\d+/.exec(id)?.[0] ?? 0)
  const place = number > 0 ? number - 1 : CAST.findIndex(({ name }) => name[0] === person[0]?.toUpperCase())
  return CAST[(place < 0 ? person.length : place) % CAST.length] ?? CAST[0]
}

/** The name of a numbered client: `c1` is Ada. Beyond the cast, it keeps its id. */
export const castName = (id: string): string => CAST[Number(/\d+/.exec(id)?.[0]) - 1]?.name ?? id

/** The usual `nameOf` of a lab: clients such as `c1` are the cast, and other processes keep their ids. */
export const clientName = (id: string): string => (/^c\d$/.test(id) ? castName(id) : id)
