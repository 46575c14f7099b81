import { useEffect, useState } from 'react'
import type { Focus, QuestionList } from '../../../features/cause/question.ts'
import { useInputs } from '../../../ui/controls/row/inputs.ts'
import { tracked } from '../../../ui/unsettled.ts'
import { useWhy } from '../../core/answers/ask.ts'
import { keepsIds } from '../../core/names.ts'
import { useStore } from '../../core/store.ts'
import { client } from '../../core/time/playback.ts'

export interface Offered {
  /** Null until the engine has answered. */
  list: QuestionList | null
  /** Whether `list` is out of date, and the next one is on its way. */
  isBusy: boolean
  focus: Focus | null
  setFocus(focus: Focus | null): void
}

/** The server or client that was asked about or is selected, or else the key that the user has picked. */
function firstFocus(): Focus | null {
  const { subject } = useWhy.getState()
  const { selected } = useStore.getState()
  const key = useInputs.getState()['key']
  if (selected !== null) return { type: 'process', name: subject?.type === 'process' ? subject.process : selected }
  return typeof key === 'string' && key !== '' ? { type: 'key', name: key } : null
}

/** The questions about the moment on screen. The engine gets one request at a time, however fast the user moves. */
export function useQuestions(isWanted: boolean): Offered {
  const [focus, setFocus] = useState(firstFocus)
  const moment = useStore((s) => (s.playing ? null : `${s.generation} ${s.frame?.seq}`))
  const wanted = isWanted && moment !== null ? `${moment} ${focus?.type} ${focus?.name}` : null
  const [got, setGot] = useState<{ asked: string; list: QuestionList } | null>(null)
  const [asked, setAsked] = useState<{ key: string; focus: Focus | null } | null>(null)
  const isIdle = asked === null || asked.key === got?.asked
  if (isIdle && wanted !== null && wanted !== asked?.key) setAsked({ key: wanted, focus })
  useEffect(() => {
    if (asked === null) return
    void tracked(client.ask({ type: 'questions', focus: asked.focus, keepsIds: keepsIds() })).then((answer) =>
      setGot({ asked: asked.key, list: answer.type === 'questions' ? answer.list : NO_QUESTIONS }),
    )
  }, [asked])
  return { list: got?.list ?? null, isBusy: got?.asked !== wanted, focus, setFocus }
}

const NO_QUESTIONS: QuestionList = { questions: [], keys: [], errors: [] }
