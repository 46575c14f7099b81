import type { ProcessId } from '../../../../kit/index.ts'
import type { Box, Layout, Point, Size, Spot } from '../../../../ui/index.ts'
import type { DiscoveryView } from '../../view-model/view-types.ts'

/** A list of addresses: a title, a line for each slot, and perhaps a countdown. */
export interface Sheet extends Box {
  head: number
  pitch: number
  slots: number
}

/** A caller or a load balancer with its list. The point is on the ground, below the figure. */
export interface Booth extends Point {
  size: number
  sheet: Sheet
  /** The room for its name. */
  width: number
}

/** The point is on the ground, below the door. */
export interface House extends Point, Size {
  /** The height of its pitched roof. A roof with an agent or lamps on it is flat. */
  gable: number
  robot: number
  /** The room for its label. */
  cell: number
  /** Whether its roof has room for words beside the agent. */
  hasWords: boolean
}

export interface Street {
  spots: Map<ProcessId, Spot>
  booths: Map<ProcessId, Booth>
  houses: Map<string, House>
  /** The house of each instance and agent. */
  homes: Map<ProcessId, House>
  /** The next free plot, if there is room for it. */
  vacant: House | null
  source: Sheet | null
  /** The ground of the callers and that of the houses. They differ on a phone, where the road turns at `bend`. */
  grounds: readonly [number, number]
  bend: number
  road: number
  /** Where the road fans out behind the load balancers, if there is room for that. */
  fork: number | null
  /** The size of an agent, and of a registry server. */
  small: number
  server: number
  strip: Box
  narrow: boolean
  hasAgents: boolean
}

export type StreetLayout = Layout & Street
export type Drawn = { view: DiscoveryView; street: StreetLayout }

/** Below the road. */
export const NAMES = 24
export const COUNTDOWN = 24
