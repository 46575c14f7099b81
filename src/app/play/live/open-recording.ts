import { readRecording, type Recording } from '../../../files/saved-runs/recording.ts'
import { actions } from '../../core/actions.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { openShared } from '../../core/open/open-shared.ts'
import { useStore } from '../../core/store.ts'
import { type RunOwner, runOwner } from '../../core/worker/filters.ts'
import { sayAndOffer } from '../../core/notices.ts'
import { copyText } from '../../frame/controls/clipboard.ts'

/** Opens the recording that `netsplit maelstrom --open` serves. */
export async function openServedRecording(): Promise<void> {
  const answer = await fetch('recording').catch(() => null)
  if (answer?.ok === true) return await openRecording(new Uint8Array(await answer.arrayBuffer()), 'The recording')
  actions.say({ text: 'No recording is served here. Drop a .recording file on the page.', tone: 'bad' })
}

/** Shows a recording at its first wrong answer. It can be played and rewound, but not changed. */
export async function openRecording(bytes: Uint8Array, name: string): Promise<void> {
  const found = await readRecording(engineLoaders, bytes, name)
  if (!found.ok) return actions.say({ text: `${found.error}.`, tone: 'bad' })
  const { read, says } = found.value
  const owner = ownerOf(found.value, bytes)
  await openShared(read, owner)
  // Keep a notice about another fingerprint.
  if (runOwner() === owner && useStore.getState().notices.bad === null)
    actions.say({ text: [says, ...read.doubts].join(' '), tone: 'plain' })
}

function ownerOf({ commandLine }: Recording, recording: Uint8Array): RunOwner {
  const refuse = (): 'taken' => {
    const text = `This is a recording, so its programs cannot answer. Run them again: ${commandLine}`
    sayAndOffer({ text, label: 'Copy the command', take: () => void copy(commandLine) }, 'bad')
    return 'taken'
  }
  return { recording, command: refuse, turnBack: refuse }
}

async function copy(commandLine: string): Promise<void> {
  if (await copyText(commandLine)) return
  actions.say({ text: `The browser does not allow copying here. Copy it by hand: ${commandLine}`, tone: 'bad' })
}
