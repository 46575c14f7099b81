import { type Dice, mark, type Pose, type Posed, upTo } from '../../../kit/index.ts'
import { overrides, overridesInPaper } from '../narration/start-findings.ts'

const HUES = { alive: 3, suspect: 5, dead: 0 }
type Row = { standing: keyof typeof HUES; incarnation: number }

const rowText = ({ standing, incarnation }: Row): string => `${standing} #${incarnation}`

const RULE =
  'In memberlist, “alive” needs a higher incarnation than the row has. “Suspect” beats “alive”, and “dead” beats both, at the same incarnation or a higher one.'

/** The SWIM paper and memberlist differ on these. Version 2 names memberlist, and leaves out only what the rule does not state. */
function isDisputed(news: Row, row: Row, version: number): boolean {
  if (version > 1)
    return (
      news.incarnation > row.incarnation &&
      news.standing !== 'alive' &&
      row.standing !== 'alive' &&
      !(news.standing === 'dead' && row.standing === 'suspect')
    )
  if (news.standing === 'dead' && news.incarnation < row.incarnation) return true
  return (
    news.incarnation > row.incarnation &&
    (row.standing === 'dead' || (row.standing === 'suspect' && news.standing === 'suspect'))
  )
}

/** A member's row at g1, the rumours about it, and the row after them. */
function drawMember(dice: Dice, id: string, rumours: number, isEasy: boolean, version: number) {
  const lowest = dice.between(1, 6)
  const drawRow = (): Row => ({
    standing: !isEasy && dice.chance(0.2 / rumours) ? 'dead' : dice.pick(['alive', 'suspect'] as const),
    incarnation: lowest + dice.int(rumours + 1),
  })
  const first = drawRow()
  const heard = upTo(rumours).map(drawRow)
  let last = first
  const steps: string[] = []
  for (const news of heard) {
    if (isDisputed(news, last, version)) return false
    const age = ['an older', 'the same', 'a newer'][1 + Math.sign(news.incarnation - last.incarnation)]
    steps.push(
      `“${rowText(news)}” has ${age} incarnation, and ${overrides(news, last) ? 'replaces' : 'loses to'} “${rowText(last)}”.`,
    )
    if (overrides(news, last)) last = news
  }
  const rows = [first, ...heard]
  if (new Set(rows.map(rowText)).size < rows.length) return false
  const differsInPaper = last !== rows.reduce((row, news) => (overridesInPaper(news, row) ? news : row))
  return { id, rows, last, changes: last !== first, differsInPaper, why: `${id}: ${steps.join(' ')}` }
}

type Member = Exclude<ReturnType<typeof drawMember>, false>

/** From version 2 and beyond easy, the SWIM paper would leave some member with another row. */
export const pose: Pose = (dice, difficulty, version) => {
  const senders = difficulty === 'hard' ? ['g2', 'g3'] : ['g2']
  const members = dice.until(() => {
    const all = upTo(difficulty === 'medium' ? 5 : 4).map((i) =>
      dice.until(() => drawMember(dice, `g${i + senders.length + 1}`, senders.length, difficulty === 'easy', version)),
    )
    const hasTrap = version === 1 || difficulty === 'easy' || all.some(({ differsInPaper }) => differsInPaper)
    return hasTrap && new Set(all.map(({ changes }) => changes)).size === 2 && all
  })
  const rows = members.map(({ id, rows: own }) => ({
    name: id,
    cells: own.map((row) => ({ text: rowText(row), hue: HUES[row.standing] })),
  }))
  return {
    text: `In a SWIM cluster, g1 hears rumours about other members from ${senders.join(', and then from ')}. The number after # is the incarnation.`,
    assumptions: `No timer runs out, and no other message arrives. ${version > 1 ? 'g1 follows the library memberlist, in which a death also has an incarnation, and can be refuted.' : '“Dead” is the SWIM paper’s “confirm”.'}`,
    figure: [
      {
        type: 'table',
        hasServers: true,
        columns: ['Member', version > 1 ? 'In g1’s table' : 'g1’s row', ...senders.map((id) => `${id} says`)],
        rows,
      },
    ],
    parts: partsOf(members, senders.length),
    asked: { holder: 'g1', senders: senders.join(' ') },
    reasons: () => ({ marks: members.flatMap(marksOf) }),
    story: () => storyOf(members, senders),
  }
}

function marksOf({ id, rows, last, changes }: Member) {
  const isNewest = rows.every((row) => row === last || row.incarnation < last.incarnation)
  const reason = isNewest ? 'highest incarnation' : 'worse state, same #'
  return [
    // Of three, the student chooses one, which gets a frame anyway.
    ...(rows.length > 2 ? [] : [mark.frame('ok', `${id} ${rows.indexOf(last) + 1}`)]),
    mark.note('ok', id, changes ? 'replaces the row' : 'the row stays', reason),
  ]
}

function partsOf(members: readonly Member[], rumours: number): Posed['parts'] {
  if (rumours > 1)
    return members.map(({ id, rows, last, why }) => ({
      id,
      type: 'choice',
      label: `g1’s row for ${id} in the end`,
      options: rows.map(rowText),
      right: [rowText(last)],
      rule: RULE,
      why,
    }))
  return [
    {
      id: 'replaced',
      type: 'set',
      picks: 'name',
      label: 'For which members does the rumour replace g1’s row?',
      options: members.map(({ id }) => id),
      right: members.filter(({ changes }) => changes).map(({ id }) => id),
      rule: RULE,
      why: members.map(({ why }) => why),
    },
  ]
}

/** Both senders gossip before either hears the other. */
function storyOf(members: readonly Member[], senders: readonly string[]) {
  const tables = ['g1', ...senders].map((holder, i) => [
    holder,
    members.map(({ id, rows }) => `${id} ${rowText(rows[i] as Row)}`).join(', '),
  ])
  return {
    servers: tables.length + members.length,
    speed: 0.1,
    until: '1s',
    setup: {
      config: { gossipInterval: '3600s', probeInterval: '3600s', gossipNodes: 6, retransmitMult: 7 },
      network: { latency: '200ms' },
      start: { tables: Object.fromEntries(tables) },
    },
    beats: [
      {
        tell: 'This is g1’s table.',
        stage: { picture: 'table' },
        next: 'Send the rumours',
        then: senders.map((id, i) => ({ at: `${1 + 150 * i}ms`, do: { fire: `${id} gossip` } })),
      },
      {
        delay: '210ms',
        tell: 'g1 has compared each rumour with its row.',
        say: RULE,
        check: members.map(({ id, last }) => `g1 holds ${id} as ${last.standing} in incarnation ${last.incarnation}`),
      },
    ],
  }
}
