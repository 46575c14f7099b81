import type { Mood } from '../../../../ui/index.ts'
import type { DatabaseView, LineView } from '../../view-model/view-types.ts'
import { fit } from '../Label.tsx'

/** What a session's figure says about its last answer. */
export interface Speech {
  title?: string
  text?: string | undefined
  color?: string | undefined
  mood: Mood
  bad?: boolean
  /** A doctor who has signed off and committed. */
  hasLeft?: boolean
}

export const nameIn = ({ doctors }: DatabaseView, id: string): string => doctors?.[Number(id[1]) - 1] ?? id

const isCommit = ({ verb, isRolledBack }: LineView): boolean => verb === 'commit' && !isRolledBack

const OPENINGS = new Set<LineView['verb']>(['begin', 'setTransaction', 'setSession', 'setAutocommit'])

export function speechOf(database: DatabaseView, id: string): Speech {
  const session = database.sessions.find((one) => one.id === id)
  if (session?.status !== 'up') return { mood: 'worried' }
  if (session.isLost) return { title: 'Rolled back!', text: 'I must start again.', mood: 'worried' }
  if (session.waitsFor.length > 0) {
    const holders = session.waitsFor.map((other) => nameIn(database, other.slice(0, 2)))
    return { title: 'I have to wait.', text: `${holders.join(' and ')} holds the lock.`, mood: 'worried' }
  }
  const own = database.lines.filter((line) => line.session === id && line.answer !== null)
  return doctorSpeech(database, id, own) ?? plainSpeech(own.at(-1))
}

function plainSpeech(line: LineView | undefined): Speech {
  if (line === undefined) return { mood: 'calm' }
  const { verb, state, transaction, answer, reason = '', changed } = line
  if (state === 'failed')
    return {
      title: 'Refused!',
      text: fit(reason, 64),
      mood: 'worried',
      bad: true,
      color: 'var(--warn)',
    }
  if (state === 'unknown') return { title: 'No answer.', text: 'Did it commit?', mood: 'worried' }
  if (isCommit(line)) return { title: 'Committed.', mood: 'happy' }
  if (verb === 'commit' || verb === 'rollback') return { title: 'Rolled back.', mood: 'calm' }
  if (OPENINGS.has(verb)) return { text: `I begin transaction ${transaction}.`, mood: 'calm' }
  if (changed === undefined) return { text: `I see ${fit(answer ?? '', 56)}.`, mood: 'calm' }
  return { text: changed === 0 ? 'No row has changed.' : 'I have made my change.', mood: 'calm' }
}

/** Null for a statement that is not part of the doctors' story. */
function doctorSpeech(database: DatabaseView, id: string, own: readonly LineView[]): Speech | null {
  const { doctors, rows } = database
  const name = nameIn(database, id)
  const other = doctors?.find((one) => one !== name)
  if (other === undefined || name === id) return null
  const last = own.at(-1)
  if (last === undefined || last.verb === 'begin') return { title: 'Can I go home?', mood: 'calm' }
  if (last.sqlState === '40001') return { title: 'Refused!', text: 'I am still on call.', mood: 'worried' }
  if (last.state !== 'done') return null
  const counted = own.findLast(({ duty }) => duty === 'count')
  const isCovered = counted?.count === '2'
  if (last === counted)
    return isCovered
      ? { title: 'Two are on call.', text: 'So I can go home.', mood: 'happy' }
      : {
          title: `I count ${counted.count ?? counted.answer} on call.`,
          text: 'So I stay.',
          mood: 'calm',
        }
  if (last.isSkipped || (isCommit(last) && own.at(-2)?.isSkipped)) return { title: 'I stay on call.', mood: 'calm' }
  const text = isCovered ? `${other} is on call.` : 'I know that I should stay.'
  if (last.duty === 'sign off' && last.doctor === name) return { title: 'I sign off.', text, mood: 'calm' }
  const isOff = rows.find((row) => row.id === name)?.versions.findLast((one) => one.committed)?.value === 'false'
  if (!isCommit(last) || !isOff) return null
  return { mood: 'happy', hasLeft: true }
}
