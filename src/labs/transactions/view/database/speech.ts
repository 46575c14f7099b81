import { type Mood, type Speech, useAnswers, useSpeeches, usualSpeech } from '../../../../ui/index.ts'
import type { DatabaseView, LineView, SessionView } from '../../view-model/view-types.ts'
import { fit } from '../marks.tsx'

export const nameIn = ({ doctors }: DatabaseView, id: string): string => doctors?.[Number(id[1]) - 1] ?? id

const isCommit = ({ verb, isRolledBack }: LineView): boolean => verb === 'commit' && !isRolledBack

export type SessionSpeech = Speech & { isRefusal?: boolean }

const SILENT: Speech = { mood: 'calm', title: [], text: [] }
const OPENINGS = new Set<LineView['verb']>(['begin', 'setTransaction', 'setSession', 'setAutocommit'])

const says = (mood: Mood, title: string, text?: string): Speech => ({ mood, title: [title], text: text ? [text] : [] })
const remarks = (text: string): Speech => ({ mood: 'calm', title: [], text: [text] })

const answeredIn = ({ lines }: DatabaseView, id: string): LineView[] =>
  lines.filter((line) => line.session === id && line.answer !== null)

/** Whether a doctor has signed off and committed. */
export function hasLeft(database: DatabaseView, id: string): boolean {
  const { rows, sessions } = database
  const own = answeredIn(database, id)
  const last = own.at(-1)
  const duty = rows.find((row) => row.id === nameIn(database, id))?.versions.findLast((one) => one.committed)
  const isIdle = sessions.some(
    (one) => one.id === id && one.status === 'up' && !one.isLost && one.waitsFor.length === 0,
  )
  return isIdle && duty?.value === 'false' && last?.state === 'done' && isCommit(last) && !own.at(-2)?.isSkipped
}

/** What a session says about its open statement, or about the answer to its last one. */
export function useSpeechOf(database: DatabaseView, session: SessionView): SessionSpeech {
  const { id, status, isLost } = session
  const own = answeredIn(database, id)
  const lastWords = () => doctorSpeech(database, id, own) ?? plainSpeech(own.at(-1))
  const { speechOf } = useSpeeches<SessionView>({
    request({ waitsFor }) {
      const holders = waitsFor.map((other) => nameIn(database, other.slice(0, 2)))
      return holders.length > 0 ? says('worried', 'I have to wait.', `${holders.join(' and ')} holds the lock.`) : null
    },
    answer: () => ({ color: undefined, subject: null, ...lastWords() }),
  })
  // A wrong answer stays, even while the session waits or is down.
  const answer = useAnswers().findLast(({ client }) => client === id)
  if (answer?.verdict === 'wrong') return usualSpeech(answer)
  if (status !== 'up') return { ...SILENT, mood: 'worried' }
  if (isLost) return says('worried', 'Rolled back!', 'I must start again.')
  // A doctor speaks before the first statement too.
  return speechOf(session) ?? (own.length === 0 ? lastWords() : SILENT)
}

function plainSpeech(line: LineView | undefined): SessionSpeech {
  if (line === undefined) return SILENT
  const { verb, state, transaction, answer, reason = '', changed } = line
  if (state === 'failed')
    return { ...says('worried', 'Refused!', fit(reason, 64)), color: 'var(--warn)', isRefusal: true }
  if (state === 'unknown') return says('worried', 'No answer.', 'Did it commit?')
  if (isCommit(line)) return says('happy', 'Committed.')
  if (verb === 'commit' || verb === 'rollback') return says('calm', 'Rolled back.')
  if (OPENINGS.has(verb)) return remarks(`I begin transaction ${transaction}.`)
  if (changed === undefined) return remarks(`I see ${fit(answer ?? '', 56)}.`)
  return remarks(changed === 0 ? 'No row has changed.' : 'I have made my change.')
}

/** Null for a statement that is not part of the doctors' story. */
function doctorSpeech(database: DatabaseView, id: string, own: readonly LineView[]): Speech | null {
  const name = nameIn(database, id)
  const other = database.doctors?.find((one) => one !== name)
  if (other === undefined || name === id) return null
  const last = own.at(-1)
  if (last === undefined || last.verb === 'begin') return says('calm', 'Can I go home?')
  if (last.sqlState === '40001') return says('worried', 'Refused!', 'I am still on call.')
  if (last.state !== 'done') return null
  const counted = own.findLast(({ duty }) => duty === 'count')
  const isCovered = counted?.count === '2'
  if (last === counted && isCovered) return says('happy', 'Two are on call.', 'So I can go home.')
  if (last === counted) return says('calm', `I count ${counted.count ?? counted.answer} on call.`, 'So I stay.')
  if (last.isSkipped || (isCommit(last) && own.at(-2)?.isSkipped)) return says('calm', 'I stay on call.')
  const text = isCovered ? `${other} is on call.` : 'I know that I should stay.'
  if (last.duty === 'sign off' && last.doctor === name) return says('calm', 'I sign off.', text)
  return hasLeft(database, id) ? { ...SILENT, mood: 'happy' } : null
}
