import { useState } from 'react'
import { plural } from '../../../kit/index.ts'
import type { Exercise } from '../../../kit/programs.ts'
import { keptPrograms } from '../../../storage/programs.ts'
import { EarlierVersions, type LabProps, Section, ServerSelect, Tool, type Version } from '../../../ui/index.ts'
import type { WorkbenchConfig } from '../protocol/config.ts'
import type { Operation } from '../protocol/state.ts'
import type { WorkbenchView } from '../view-model/view-types.ts'
import { FullScreen } from './bench/FullScreen.tsx'
import { openExercise, useWorkspace, type Workspace } from './bench/use-workspace.ts'
import { addExercise, isExerciseFor, isVersionOf, overwrite } from './program-store.ts'
import { isWaiting, nextValue, requestsOf, textOf } from './requests.ts'

/** The less common things to do with the program, and the clients' requests. */
export function ProgramPanel(props: LabProps<WorkbenchView>) {
  const workspace = useWorkspace(props.world.config as WorkbenchConfig, props.programs)
  return (
    <>
      {workspace !== null && <DraftTools {...workspace} />}
      <Section title="Send a request">
        <AskBar {...props} />
      </Section>
      {workspace !== null && (
        <Section title="For teachers">
          <Tool onClick={workspace.tools.assign}>Set and mark an assignment</Tool>
        </Section>
      )}
    </>
  )
}

/** Null for a version that belongs beside another exercise. */
function versionTitle(title: string, version: Version): string | null {
  if (isExerciseFor(title, version))
    return `Exercise “${version.value.title}” with ${plural(version.value.tests.length, 'test')}`
  return isVersionOf(title, version) ? `Program of ${version.value.length} characters` : null
}

function DraftTools({ exercise, text, ran, tools, refusal, run }: Workspace) {
  const { title, starter } = exercise
  const previous = keptPrograms.earlier.use(({ value }) => value.find((one) => isVersionOf(title, one))?.value)
  const restore = ({ value }: Version<string | Exercise>): void => {
    if (typeof value === 'string') overwrite(title, { text: value, ran })
    else if (value.title === title) addExercise(value)
    else openExercise(tools, addExercise(value))
  }
  return (
    <Section title="Your program">
      <div className="row">
        <Tool
          disabled={refusal}
          title="Start a new run without faults, then run all tests"
          onClick={() => void run('afresh')}
        >
          New run
        </Tool>
        <FullScreen />
        <Tool onClick={() => tools.download(`${exercise.exercise}.js`, text)}>Download</Tool>
        <Tool
          disabled={text === starter ? 'This is the starter' : null}
          onClick={() => overwrite(title, { text: starter, ran })}
        >
          Reset to the starter
        </Tool>
        {typeof previous === 'string' && previous !== text && (
          <Tool onClick={() => overwrite(title, { text: previous, ran })}>Restore previous program</Tool>
        )}
        <EarlierVersions<string | Exercise>
          kept={keptPrograms}
          titleOf={(version) => versionTitle(title, version)}
          onRestore={restore}
        />
      </div>
    </Section>
  )
}

/** A client sends one of the exercise's requests. */
function AskBar({ view, dispatch }: LabProps<WorkbenchView>) {
  const [chosen, choose] = useState('c0')
  const client = view.clients.find(({ id }) => id === chosen) ?? view.clients[0]
  if (client === undefined) return null
  const busy = isWaiting(client) ? `${client.id} waits for an answer` : null
  const ask = (operation: Operation) => dispatch({ type: 'invoke', client: client.id, operation })
  return (
    <div className="row" role="group" aria-label="Client">
      <ServerSelect label="Client that asks" servers={view.clients} value={client.id} onChange={choose} />
      {requestsOf(view.exercise, nextValue(view)).map((operation) => (
        <Tool key={operation.type} disabled={busy} onClick={() => ask(operation)}>
          {textOf(operation)}
        </Tool>
      ))}
    </div>
  )
}
