import { useEffect } from 'react'
import type { ProcessId } from '../../kernel/types.ts'
import { Tool } from '../../ui/Tool.tsx'
import { actions } from '../actions.ts'
import { useCourse } from './use-course.ts'
import { labIds } from '../open/catalogue.ts'
import type { PageState } from '../state.ts'
import { useStore } from '../store.ts'
import './welcome.css'

/** A first visit: what the site is, and one action on the Raft cluster below it. */
export function Welcome() {
  const leader = useStore((s) => (s.frame?.view as { leader?: ProcessId | null } | undefined)?.leader ?? null)
  const course = useCourse(true)
  useEffect(() => useStore.subscribe((state, before) => hasActed(state, before) && actions.endWelcome()), [])
  const crash = () => {
    if (leader === null) return
    actions.dispatch({ type: 'crash', process: leader })
    actions.play()
    // The button is about to vanish, so the focus moves to the server that it crashed.
    document.querySelector<SVGElement>(`[data-server="${leader}"]`)?.focus()
  }
  return (
    <section className="welcome" aria-label="Welcome">
      <h2>
        Distributed systems <br />
        you can <em>break</em>
      </h2>
      <p className="welcome-lead">
        These five servers run Raft, a real algorithm, in your browser. <br />
        Crash one and see what happens.
      </p>
      <div className="welcome-actions">
        <Tool
          className="button primary"
          disabled={leader === null ? 'the servers are electing one' : null}
          onClick={crash}
        >
          Crash the leader
        </Tool>
        <Tool className="button quiet" onClick={() => actions.openDialog('course')}>
          Start the course ›
        </Tool>
      </div>
      <p className="welcome-count" style={{ visibility: course === null ? 'hidden' : undefined }}>
        <b>
          {course?.length} lessons and {labIds.length} labs
        </b>
        <span> on clocks, quorums, Raft, Paxos, Byzantine faults, transactions and Kafka.</span>
      </p>
    </section>
  )
}

/** Reading the help or the course is no action on the run. */
function hasActed({ generation, menu, selected, dialog, presenting }: PageState, before: PageState): boolean {
  const isChanged = generation !== before.generation && before.generation > 0
  return isChanged || (menu ?? selected ?? presenting) !== null || ![null, 'help', 'course'].includes(dialog)
}
