import { useEffect } from 'react'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Armed } from '../../../ui/stage/verbs/armed.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { useCourse } from '../../frame/catalogue/use-course.ts'
import { labIds } from '../../core/open/catalogue.ts'
import { openExperiment, openStory } from '../../core/open/open-actions.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { isByUser, welcomePart } from '../../core/time/next-stop.ts'
import { willOpen } from '../../core/open/pending.ts'
import './welcome.css'

const carryOn = (tool: Armed) => willOpen(import('./welcome-story.ts').then((code) => code.carryOn(tool)))

const STEPS = {
  before: {
    label: 'Crash the leader',
    act: () => willOpen(import('./welcome-story.ts').then(({ crashLeader }) => crashLeader())),
  },
  story: { label: 'Count the votes', act: () => actions.play() },
  after: {
    label: 'Next: break the network',
    act: () => carryOn('cut'),
  },
}

/** A first visit: what the site is, and one action on the Raft cluster below it. */
export function Welcome() {
  const leader = useStore((s) => (s.frame?.view as { leader?: ProcessId | null } | undefined)?.leader ?? null)
  const course = useCourse(true)
  useEffect(() => useStore.subscribe((state, before) => hasActed(state, before) && actions.endWelcome()), [])
  const playing = useStore((s) => s.playing)
  const phase = useStore((s) =>
    s.script.length === 0 ? 'before' : welcomePart(s) < s.script.length - 1 ? 'story' : 'after',
  )
  const { label, act } = STEPS[phase]
  return (
    <section className="welcome" aria-label="Welcome">
      <h2>
        Distributed systems <br />
        you can <em>break</em>
      </h2>
      <p className="welcome-lead">
        Five servers keep the same data with Raft, a real algorithm. <br />
        Can they survive a crash?
      </p>
      <div className="welcome-actions">
        <Tool
          className="button primary"
          disabled={
            phase === 'before' && leader === null
              ? 'the servers are electing one'
              : phase === 'story' && playing
                ? 'the election is under way'
                : null
          }
          onClick={act}
        >
          {label}
        </Tool>
        <Tool className="button quiet" title="Raft, one step at a time" onClick={() => openStory('raft')}>
          Story ›
        </Tool>
        <Tool className="button quiet" onClick={() => (phase === 'before' ? openExperiment('raft') : carryOn(null))}>
          Experiment ›
        </Tool>
        <Tool className="button quiet" onClick={() => actions.openDialog('course')}>
          Start the course ›
        </Tool>
      </div>
      <p className="welcome-count" style={{ visibility: course === null ? 'hidden' : undefined }}>
        <b>
          {course?.length} lessons and {labIds.length} labs
        </b>{' '}
        on Raft, gossip, consistent hashing<span>, clocks, Paxos, Byzantine faults, transactions</span> and more.
      </p>
    </section>
  )
}

/** Reading the help or the course, or following the welcome's own story, is no action on the run. */
function hasActed(state: PageState, before: PageState): boolean {
  const { generation, menu, selected, dialog, presenting, script, scenario, run } = state
  const isStory = script.length > 0 && scenario === null && run?.commands.some(isByUser) !== true
  const isChanged = generation !== before.generation && before.generation > 0 && !isStory
  return isChanged || (menu ?? selected ?? presenting) !== null || ![null, 'help', 'course'].includes(dialog)
}
