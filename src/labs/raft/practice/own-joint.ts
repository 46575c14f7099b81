import { type Given, listOf, type OwnNumbers } from '../../../kit/index.ts'
import { majorityOf, quorumCommitted } from '../protocol/quorum.ts'

const MAX_SERVERS = 20
const MAX_INDEX = 999_999

function readList(field: Given, ids: readonly string[]): string[] {
  const list = field.words(MAX_SERVERS, 'servers').map((word) => word.oneOf(ids))
  return list.length > 0 && new Set(list).size === list.length ? list : field.expected('its servers, each once')
}

export const ownJoint: OwnNumbers = {
  label: 'What does a joint configuration commit?',
  limits: `Up to ${MAX_SERVERS} servers. All entries are of the leader’s term.`,
  fields: [
    {
      name: 'logs',
      label: 'Logs end at',
      says: 'The last index of n1, n2 and so on.',
      example: '9 4 3 8 7',
    },
    { name: 'old', label: 'Old list', says: '', example: 'n1 n2 n3' },
    { name: 'new', label: 'New list', says: '', example: 'n1 n4 n5' },
  ],
  solve(given) {
    const ends = given.field('logs').words(MAX_SERVERS, 'indexes')
    if (ends.length === 0) given.field('logs').expected('an index for each server')
    const match = new Map(ends.map((word, i) => [`n${i + 1}`, word.integer(0, MAX_INDEX, 'an index')]))
    const ids = [...match.keys()]
    const lists = { old: readList(given.field('old'), ids), new: readList(given.field('new'), ids) }
    return {
      findings: [
        ...Object.entries(lists).map(([name, list]) => ({
          title: `A majority of the ${name} list reaches index ${quorumCommitted(list, null, match)}`,
          text: `Its logs end at ${listOf(list.map((id) => `${match.get(id)}`))}, and a majority is ${majorityOf(list.length)} of ${list.length}.`,
        })),
        {
          title: `The commitIndex is ${quorumCommitted(lists.new, lists.old, match)}`,
          text: 'An entry needs a majority of each list, so the lower index counts.',
        },
      ],
    }
  },
}
