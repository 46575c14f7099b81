import { expect, it } from 'vitest'
import { labsOnDisk } from '../../cli/loaders.ts'
import { readSides } from './sides.ts'

const good = {
  format: 1,
  title: 'Two stores',
  seed: 1,
  sides: [
    { name: 'CP', lab: 'raft' },
    { name: 'AP', lab: 'ring', setup: { config: { r: 1, w: 1 } } },
  ],
  script: [{ at: '1s', do: { write: 'x = 1', client: 'c1', as: 'first' } }],
  expect: ['first returned ok', { expect: 'x has 1 siblings on n1', in: 'AP' }, 'all answers are the same'],
  until: '3s',
}
const read = async (change: object) => await readSides(labsOnDisk(), { ...good, ...change })

it('a file with sides is one scenario in each lab, with what is expected of each and of both', async () => {
  const sided = await read({})
  if (!sided.ok) throw new Error(sided.error)
  const { sides, together } = sided.value
  expect(sides.map(({ lab }) => lab.id)).toEqual(['raft', 'ring'])
  expect(sides.map(({ scenario }) => scenario.expectations.length)).toEqual([1, 2])
  expect(sides[0].scenario.script).toEqual(sides[1].scenario.script)
  expect(together).toEqual([{ text: 'all answers are the same', same: true }])
})

it.each([
  [{ script: [{ when: 'n1 is up', do: { crash: 'n1' } }] }, /^script\[0\]\.when: expected “at” in its place/],
  [
    { script: [{ at: '1s', do: { append: 'x = 1' } }], expect: [] },
    /^script\[0\]\.do: in the lab ring: unknown verb “append”; expected one of/,
  ],
  [{ expect: ['there is a leader'] }, /^expect\[0\]: in the lab ring: “there is a leader” is no sentence/],
  [{ expect: [{ expect: 'n1 is up', in: 'CA' }] }, /^expect\[0\]\.in: expected CP or AP, found “CA”/],
  [{ sides: [good.sides[0]] }, /^sides: expected two sides, found 1/],
  [{ sides: [good.sides[0], { ...good.sides[0] }] }, /^sides\[1\]\.name: expected another name than “CP”/],
  [{ sides: [good.sides[0], { name: 'AP', lab: 'rings' }] }, /^sides\[1\]\.lab: expected one of .*ring.*found “rings”/],
  [
    { sides: [good.sides[0], { name: 'AP', lab: 'ring', setup: { config: { w: 'most' } } }] },
    /^sides\[1\]\.setup\.config\.w: /,
  ],
  [{ seed: -1 }, /^seed: /],
])('what is wrong with %j is said where it is', async (change, words) => {
  expect(await read(change)).toMatchObject({ ok: false, error: expect.stringMatching(words) as unknown })
})
