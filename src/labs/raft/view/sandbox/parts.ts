import {
  type LabProps,
  useAskedPart,
  useIsFreePlay,
  useIsOnStage,
  useInputs,
  useIsStaged,
  usePicture,
  useShows,
} from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { rulesOf } from '../stage/rules.ts'

/** The parts that take room on the stage. */
export interface Parts {
  /** Whether a beat has chosen them. Otherwise the stage is that of free play. */
  isStaged: boolean
  banners: boolean
  clients: boolean
  /** The boxes with each server's data, below the logs. */
  applied: boolean
  /** The unusual settings, in words. */
  rules: boolean
  /** Whether the reader may set loss and delay. */
  network: boolean
  /** The share of the logs' room that the bridge takes while they are empty. */
  spare: number
}

/** The ids of the network's controls, which are also kinds of fault. */
export const NETWORK = ['loss', 'delay']

/** Whether to draw every part of free play. After a story, that holds if its last picture was the logs or the circle. */
export function useIsFree({ guide, bare }: LabProps<RaftView>): boolean {
  const isStaged = useIsStaged()
  const picture = usePicture()
  return !bare && (!isStaged || ((picture === 'logs' || picture === 'circle') && guide !== 'beats'))
}

/** Whether a scenario plays by itself. Its stage has no idle clients. */
export const useIsTold = ({ guide }: Pick<LabProps<RaftView>, 'guide'>): boolean =>
  !useIsFreePlay() && guide === 'script'

const WITHOUT_CLIENTS = new Set(['timers', 'roles', 'properties', 'race'])
const SIGNS = ['ballots', 'last-terms', 'stores'] as const

/** The parts, the picture below the bridge, and the signs that replace the messages while the run stands still. */
export function useParts(props: LabProps<RaftView>) {
  const { view, world, playing, guide, bare = false } = props
  const isFree = useIsFree(props)
  // From the third entry on, even logs of no-ops can fail the consistency check.
  const picture = usePicture() ?? (hasData(view) || (isFree && (guide || view.lastIndex > 2)) ? 'logs' : 'timers')
  const signs = useAskedPart(SIGNS)
  // The name of a twin says its setting, and both stages need the same layout.
  const hasTwin = useInputs((inputs) => inputs['beside'] === 'twin')
  const parts = {
    isStaged: !isFree,
    network: useIsOnStage(NETWORK),
    banners: useShows('banners', isFree) && !bare && signs === undefined,
    clients: useShows('clients', isFree || !WITHOUT_CLIENTS.has(picture)) && !bare,
    applied: useShows('applied', isFree) && !bare,
    rules: useShows('settings') && !hasTwin && !bare && rulesOf(view, world).length > 0,
  }
  const isSpare = picture === 'timers' && !hasTwin && !parts.rules
  return { parts, picture, isSpare, signs: playing ? undefined : signs }
}

/** Whether a client has asked anything, or a log holds more than the no-ops of new leaders. */
const hasData = ({ clients, servers }: RaftView): boolean =>
  clients.some(({ asking, ended }) => (asking ?? ended) !== null) ||
  servers.some(({ recent }) => recent.some(({ kind }) => kind !== 'noop'))
