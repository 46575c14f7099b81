import { withSandbox } from '../../../features/definition/experiment.ts'
import { actions } from '../actions.ts'
import { engineLoaders } from '../open/engines.ts'
import { findScenario } from '../open/find-scenario.ts'
import { openRead, openRunOrLab } from '../open/open-shared.ts'
import { type KeptRun, keptRun } from './kept-runs.ts'
import { unpackRun } from './unpack-run.ts'
import { keepAs, keptId } from './keeper.ts'
import { runLeftAt } from './tab.ts'
import { useStore } from '../store.ts'
import { clusterIn } from '../address/place.ts'
import { queryNow, queryOfRun, leaveLink } from '../address/entries.ts'
import { openRunOf } from '../address/address.ts'
import { detourOf } from '../lesson/detour.ts'
import { modes } from '../mode-actions.ts'
import type { Detour } from '../state.ts'

/** After a reload, opens the run that was on screen at this address. If it cannot be opened, the page says why. */
export async function restoreRun(id: string): Promise<boolean> {
  const run = keptRun(id)
  if (run === undefined || queryOfRun(run.query) !== queryOfRun()) return false
  const result = await readToContinue(run)
  const detour = result.ok && result.value.shared.plan === null ? await lessonLeft() : null
  const isOpen = await openRunOrLab(result)
  if (detour !== null && keptId() === id) modes.resumeDetour(detour)
  return isOpen
}

/** A free run at the address of a lesson's step has left that lesson. Opens the step to get the way back to it. */
async function lessonLeft(): Promise<Detour | null> {
  const query = queryNow()
  if (!query.has('scenario') || !query.has('step')) return null
  await openRunOf(query, '')
  return detourOf(useStore.getState())
}

/** After Back or Forward, opens the run in which the user had acted at this address. */
export async function restoreWork(): Promise<boolean> {
  const run = keptRun(runLeftAt(queryOfRun()))
  return (
    run !== undefined &&
    (run.commands > 0 || clusterIn(new URLSearchParams(run.query)) !== undefined) &&
    (await restoreRun(run.id))
  )
}

/** Opens one of the last runs. */
export async function openKept(id: string): Promise<void> {
  const run = keptRun(id)
  if (run === undefined) return
  actions.openDialog(null)
  leaveLink()
  await openRead(await read(run))
}

/** Goes on with a stored run under its own id. Returns false if it is gone, or would replay differently. */
export async function continueKept(id: string): Promise<boolean> {
  const run = keptRun(id)
  const result = run && (await readToContinue(run))
  if (!result?.ok || !result.value.sameVersion) return false
  leaveLink()
  await openRead(result)
  return true
}

/** Reads a run so that it opens under its stored id. One that would replay differently must not overwrite the stored one. */
async function readToContinue(run: KeptRun) {
  const result = await read(run)
  if (!result.ok || !result.value.sameVersion) return result
  return { ...result, value: { ...result.value, onOpen: () => keepAs(run.id) } }
}

/** The address that a run was kept with says whether it is an experiment. */
async function read(run: KeptRun) {
  const unpacked = await unpackRun(run, engineLoaders, findScenario)
  const result = unpacked.ok ? { ...unpacked, value: { ...unpacked.value, isOwn: run.hasActed } } : unpacked
  const query = new URLSearchParams(run.query)
  const cluster = clusterIn(query)
  if (!result.ok || !cluster || result.value.shared.plan !== null) return result
  const { topics = [] } = result.value.lab
  const topic = topics.find(({ id }) => id === query.get('topic')) ?? topics[0]
  const experiment = topic && 'sandbox' in cluster ? withSandbox(topic, cluster.sandbox) : topic
  return { ...result, value: { ...result.value, experiment, cluster } }
}
