import { type Dice, mark, plural, type Pose, type Posed, upTo } from '../../../kit/index.ts'
import { type Quorums, readsMeetText, writesMeetText } from './quorum-rules.ts'
import { type Drinks, downRun, quorumStory, readRun, splitRun } from './quorum-runs.ts'

const DRINKS = ['latte', 'mocha', 'tea', 'cocoa', 'juice', 'water']
const ASSUMPTIONS =
  'Quorums are strict: no other server stands in. A write waits for any W replicas. A read waits for any R, and returns the newest version among them.'
const MEET_RULE = 'A read is sure to meet a confirmed write only if R + W > N.'
const DOWN_RULE = 'A request works only while as many replicas are up as it waits for.'

type Part = Posed['parts'][number]

const readPart = ({ n, r, w }: Quorums, label: string): Part => ({
  id: 'read',
  type: 'number',
  label,
  right: [r],
  rule: MEET_RULE,
  why: `Up to ${n} - ${w} = ${n - w} of the replicas may lack a confirmed write, so a read needs one answer more: ${r}.`,
})

const replicas = (
  n: number,
  column: string,
  cellOf: (place: number) => { text: string; hue: number },
): Posed['figure'][number] => ({
  type: 'table',
  hasServers: true,
  look: 'copies',
  columns: ['Replica', column],
  rows: upTo(n).map((i) => ({ name: `n${i}`, cells: [cellOf(i)] })),
})

const afterWrite = (n: number, holders: readonly number[], { fresh, old }: Drinks) =>
  replicas(n, 'Value', (i) => (holders.includes(i) ? { text: fresh, hue: 3 } : { text: old, hue: 1 }))

/** The worst case: a read asks all that a write may have missed, and one more. */
const overlapMarks = (n: number, written: readonly number[]) =>
  upTo(n).map((i) =>
    i === written[0]
      ? mark.note('ok', `n${i}`, 'both')
      : mark.note('accent', `n${i}`, written.includes(i) ? 'write' : 'read'),
  )

export const pose: Pose = (dice, difficulty) => {
  const [old = '', fresh = ''] = dice.some(DRINKS, 2)
  const n = dice.between(4, 9)
  return difficulty === 'hard'
    ? poseDesign(dice, n, { old, fresh })
    : poseGiven(dice, n, { old, fresh }, difficulty === 'easy')
}

/** W is given. Beyond easy, the write has by chance reached more replicas than it waited for. */
function poseGiven(dice: Dice, n: number, drinks: Drinks, isEasy: boolean): Posed {
  const w = dice.between(2, isEasy ? n - 1 : n - 2)
  const holders = [1, ...dice.some(upTo(n).slice(1), (isEasy ? w : dice.between(w + 1, n - 1)) - 1)]
  const sizes = { n, w, r: n - w + 1 }
  const down = n - (isEasy ? w : Math.max(w, sizes.r))
  const majority = Math.floor(n / 2) + 1
  const parts: Part[] = [
    readPart(sizes, 'What is the smallest R with which every read sees every confirmed write?'),
    {
      id: 'down',
      type: 'number',
      label: isEasy
        ? 'How many replicas may be down while writes still work?'
        : 'With that R, how many replicas may be down while both reads and writes work?',
      right: [down],
      rule: DOWN_RULE,
      why: isEasy
        ? `Writes need ${w} of ${n}.`
        : `Writes need ${w} and reads ${sizes.r} of ${n}, and the larger decides: ${n} - ${n - down} = ${down}.`,
    },
    {
      id: 'majority',
      type: 'number',
      label: 'What is the smallest W with which any two confirmed writes share a replica?',
      right: [majority],
      rule: 'Two writes are sure to meet only if W is more than half of N.',
      why: `With W = ${majority - 1}, two separate groups fit into ${n} replicas. With ${majority}, they do not.`,
    },
  ]
  return {
    text: `A key has N = ${n} replicas, and a write waits for W = ${w} of them. Ada has just replaced ${drinks.old} with ${drinks.fresh}, and her write was confirmed.`,
    assumptions: ASSUMPTIONS,
    figure: [afterWrite(n, holders, drinks)],
    parts: parts.slice(0, isEasy ? 2 : 3),
    typed: sizes,
    reasons: () => ({ marks: overlapMarks(n, holders.slice(0, w)) }),
    story: () =>
      quorumStory(n, [
        ...[sizes.r - 1, sizes.r].map((r) => readRun({ n, w, r }, drinks, holders.slice(0, w))),
        ...[down, down + 1].map((count) =>
          downRun(isEasy ? { n, w, r: null } : sizes, drinks, upTo(n).slice(n - count)),
        ),
        ...(isEasy ? [] : [majority - 1, majority].map((size) => splitRun({ ...sizes, w: size }, drinks))),
      ]),
  }
}

/** Some setting misses each of the two overlaps, and has the other. */
function drawSettings(dice: Dice, n: number) {
  const all = upTo(4).map((i) => {
    const w = dice.between(2, n - 1)
    return { name: 'ABCD'.charAt(i - 1), n, w, r: n - w + dice.pick([0, 1, 1]) }
  })
  const kinds = all.map(({ r, w }) => `${r + w > n} ${2 * w > n}`)
  const isMixed = ['true true', 'true false', 'false true'].every((kind) => kinds.includes(kind))
  return isMixed && new Set(all.map(({ r, w }) => `${r} ${w}`)).size === all.length && all
}

const readsMeet = ({ n, r, w }: Quorums): boolean => r + w > n
const writesMeet = ({ n, w }: Quorums): boolean => 2 * w > n

/** The table of settings with both sums. Only a sum that is too small gets a frame. */
function sumsOf(settings: readonly (Quorums & { name: string })[]) {
  const rows = settings.map(({ name, n, r, w }) => ({
    name,
    cells: [
      `${r}`,
      `${w}`,
      ...[r + w, 2 * w].map((sum) => ({ text: `${sum} ${sum > n ? '>' : '≤'} ${n}`, hue: sum > n ? 3 : 0 })),
    ],
  }))
  return {
    table: { type: 'table', hasServers: false, columns: ['Setting', 'R', 'W', 'R + W', 'W + W'], rows } as const,
    marks: settings.flatMap((one) =>
      [readsMeet, writesMeet].flatMap((holds, i) => (holds(one) ? [] : mark.frame('bad', `${one.name} ${i + 3}`))),
    ),
  }
}

/** The failures are given, and decide the sizes. */
function poseDesign(dice: Dice, n: number, drinks: Drinks): Posed {
  const down = dice.some(upTo(n).slice(1), dice.between(1, n >> 1))
  const sizes = { n, w: n - down.length, r: down.length + 1 }
  const settings = dice.until(() => drawSettings(dice, n))
  const rows = settings.map(({ name, r, w }) => ({ name, cells: [`${r}`, `${w}`] }))
  const table = { type: 'table', hasServers: false, columns: ['Setting', 'R', 'W'], rows } as const
  const states = replicas(n, 'State', (i) => (down.includes(i) ? { text: 'down', hue: 0 } : { text: 'up', hue: 3 }))
  const holders = upTo(n).filter((i) => !down.includes(i))
  return {
    text: `A key has N = ${n} replicas, and ${down.length} of them ${down.length > 1 ? 'are' : 'is'} down. The settings A to D are only for the last part, in which all replicas are up.`,
    assumptions: ASSUMPTIONS,
    figure: [states, table],
    parts: [
      {
        id: 'write',
        type: 'number',
        label: `With ${plural(down.length, 'replica')} down, what is the largest W with which a write is still confirmed?`,
        right: [sizes.w],
        rule: DOWN_RULE,
        why: `With ${plural(down.length, 'replica')} down, ${sizes.w} are up.`,
      },
      readPart(sizes, 'With that W, what is the smallest R with which every read sees every confirmed write?'),
      {
        id: 'safe',
        type: 'set',
        picks: 'name',
        weight: 2,
        label: 'Which settings ensure both overlaps: of a read with a write, and of any two writes?',
        options: settings.map(({ name }) => name),
        right: settings.filter((one) => readsMeet(one) && writesMeet(one)).map(({ name }) => name),
        rule: 'Reads meet writes if R + W > N. Writes meet each other if W is more than half of N. Both must hold.',
        why: settings.map((one) => `${one.name}: ${readsMeetText(one)} ${writesMeetText(one)}`),
      },
    ],
    typed: sizes,
    reasons() {
      const sums = sumsOf(settings)
      const notes = upTo(n).map((i) => mark.note('accent', `n${i}`, down.includes(i) ? 'misses' : 'write'))
      return { figure: [states, sums.table], marks: [...notes, ...sums.marks] }
    },
    story(missed) {
      const chosen = settings.filter(({ name }) => name === missed)
      // The student's setting, and always one in which the overlap fails.
      const shown = (holds: typeof readsMeet) => [
        ...chosen.filter(holds),
        ...[...chosen, ...settings].filter((one) => !holds(one)).slice(0, 1),
      ]
      return quorumStory(n, [
        ...[sizes.w + 1, sizes.w].map((w) => downRun({ n, w, r: null }, drinks, down)),
        ...[sizes.r - 1, sizes.r].map((r) => readRun({ ...sizes, r }, drinks, holders)),
        ...shown(readsMeet).map((one) => readRun(one, drinks, upTo(one.w))),
        ...shown(writesMeet).map((one) => splitRun(one, drinks)),
      ])
    },
  }
}
