// Everything that a lab's `view` may import from `src/ui`. The build reads this list, so it holds only re-exports by name
// (`scripts/vite/entry-points.ts`).

export { pathThrough } from '../base/space-time/plane.ts'
export { behindTip, crossPath, headPath } from '../base/space-time/arrows.ts'
export { barOn, pointedPath, rowPacker } from '../base/space-time/bars.ts'
export { spacedOut } from '../base/space-time/labels.ts'
export { spreadLanes, spreadLines } from '../base/space-time/lanes.ts'
export { AskWhy } from './ask-why.ts'
export { slider } from './arrow-keys.ts'
export { useAssigned } from './assigned.ts'
export { Facts } from './panel/Facts.tsx'
export { useForbidden } from './forbidden.ts'
export { hueColor, hueInk, hueSoft } from './hue.ts'
export { Icon } from './icons.tsx'
export type {
  Action,
  Caption,
  LabProps,
  LabView,
  Offers,
  ProgramTools,
  Replicas,
  Sign,
  StartPictureProps,
} from './lab-view.ts'
export { afterFirstPaint, onDemand } from './later.ts'
export { NUMBERS } from './numbers.ts'
export { PanelSkeleton } from './panel/PanelSkeleton.tsx'
export { Section } from './panel/Section.tsx'
export { Tool } from './Tool.tsx'
export { type Size, useSize } from './use-size.ts'
export { useStudy } from './use-study.ts'

export { type Column, DataTable } from './controls/DataTable.tsx'
export { MODIFIER } from './controls/modifier-key.ts'
export { setInputs, useInputs } from './controls/row/inputs.ts'
export { StageControls, useIsOnStage } from './controls/row/StageControls.tsx'
export { PopoverDialog } from './controls/Popover.tsx'
export { Segments } from './controls/Segments.tsx'
export { ServerSelect } from './controls/ServerSelect.tsx'
export { Stepper } from './controls/Stepper.tsx'
export { TextField } from './controls/TextField.tsx'

export { EarlierVersions } from './EarlierVersions.tsx'
export type { Version } from '../storage/versions.ts'

export { Appear, Presence } from './motion/Appear.tsx'
export { Move } from './motion/Move.tsx'
export { useSpareRoom } from './motion/use-spare-room.ts'

export { answerBubble, signed, useAnswers } from './stage/answers.ts'
export { FaultBadge, FaultBadges, useMarkedFaults } from './stage/figures/FaultBadges.tsx'
export { Arc, TimerArc } from './stage/arc.tsx'
export { circle, column, flow, grid, row } from './stage/arrange.ts'
export { Awaited } from './stage/Awaited.tsx'
export { Chart, PanelDrawing, type Plot } from './stage/charts/Chart.tsx'
export { segmentsCross } from './stage/cuts/stroke.ts'
export { DotField } from './stage/DotField.tsx'
export { Arrow } from './stage/figures/Arrow.tsx'
export { Bubble, bubbleBox, type BubbleProps } from './stage/figures/Bubble.tsx'
export { Camera } from './stage/figures/Camera.tsx'
export { Countdown } from './stage/figures/Countdown.tsx'
export { useWideNameTop } from './stage/figures/NamePlate.tsx'
export { AERIAL, arcOver, Blocked, type Face, Machine } from './stage/figures/Machine.tsx'
export { type Mood, Person } from './stage/figures/Person.tsx'
export { Plate } from './stage/figures/Plate.tsx'
export { Portrait } from './stage/figures/Portrait.tsx'
export { Cloud, Indoors, land, Outdoors, Tree } from './stage/figures/Scenery.tsx'
export { Cross, Stroke } from './stage/figures/Stroke.tsx'
export { Tally, type Votes } from './stage/figures/Tally.tsx'
export {
  add,
  between,
  type Box,
  boxAround,
  clamp,
  distance,
  overlaps,
  placed,
  type Point,
  polar,
  sharedArea,
  steps,
  unit,
} from './stage/geometry.ts'
export type { Standing as Placed } from './stage/stage-geometry.ts'
export { Mark, Marks } from './stage/Mark.tsx'
export { memoByValue } from './stage/memo-by-value.ts'
export { NextPaint } from './stage/NextPaint.tsx'
export type { ColourName, DotLook } from './stage/paint-dots.ts'
export { DiagramStage, Poster, type PosterProps } from './stage/Poster.tsx'
export { StagePart, useAskedPart, useIsStaged, usePicture, useShows } from './stage/parts.tsx'
export type { Look, LookOf } from './stage/scene/message-marks.ts'
export {
  bent,
  curved,
  edgeOf,
  inset,
  middleOf,
  pathOf,
  type Gap,
  gapsInRow,
  type Layout,
  type Room,
  type Route,
  routeIn,
  type Spot,
  type Standing,
  straight,
} from './stage/scene/layout.ts'
export { along, reversed, rounded } from './stage/scene/routes.ts'
export { useScene } from './stage/scene/scene-context.ts'
export { Scene } from './stage/scene/Scene.tsx'
export { Server, type ServerProps } from './stage/scene/Server.tsx'
export { Card, Crown, Pill, StatusBadge, Wire } from './stage/scene/shapes.tsx'
export type { SiteLayout } from './stage/sites/layout.ts'
export { SiteClients } from './stage/sites/SiteClient.tsx'
export { SiteMap } from './stage/sites/SiteMap.tsx'
export { linesOf, SpeechBubble } from './stage/speech/SpeechBubble.tsx'
export {
  durationOf,
  hasExpired,
  type Speech,
  type Speeches,
  useSpeeches,
  usualSpeech,
  type Wording,
} from './stage/speech/speeches.ts'
export { useStage } from './stage/stage-context.ts'
export { LogCell } from './stage/tables/LogCell.tsx'
export { type Log, Logs } from './stage/tables/Logs.tsx'
export type { Cell, TableData, TableRow } from './stage/tables/table-data.ts'
export { Table } from './stage/tables/Table.tsx'
export { TableStage } from './stage/tables/TableStage.tsx'
export { fitLine, fitText, type Wordings, wrapText } from './stage/text/fit.ts'
export { fitName, nameLines, roomForNames } from './stage/text/fit-name.ts'
export { Label } from './stage/text/Label.tsx'
export { textWidth } from './stage/text/measure.ts'
export { Tag, tagWidth } from './stage/text/Tag.tsx'
export type { Remark } from './stage/text/remarks.ts'
export { usePointed, useRemarks } from './stage/text/use-remarks.ts'
export type { TimeArrow, TimeLane, TimeMoment, TimeSpan } from './stage/time/time-chart.ts'
export { TimeLanes } from './stage/time/TimeLanes.tsx'
export { TimeStage } from './stage/time/TimeStage.tsx'
export { useDrag } from './stage/use-drag.ts'
export { useLayout } from './stage/use-layout.ts'
export { Client, CLIENT_WORDS } from './stage/verbs/Client.tsx'
export { useIsFreePlay } from './stage/verbs/armed.ts'
export { Wall } from './stage/scene/Wall.tsx'
export { Heal } from './stage/verbs/Gaps.tsx'
export { Links } from './stage/verbs/Links.tsx'
export { SideBanner, SideSign, sideSign, sideTint } from './stage/verbs/Sides.tsx'
export { type ProcessMark, viewOfMarks } from './stage/view-of-marks.tsx'
export { useWhy, WhyMark } from './stage/why.tsx'
