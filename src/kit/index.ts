// The core of what a lab's engine half imports from outside its folder. The build reads this list, so it holds
// only re-exports by name (`scripts/vite/entry-points.ts`).

export { FEATURES, featureText } from '../base/features.ts'
export { assert, must, unreachable } from '../base/assert.ts'
export { CAST, castName, castOf, clientName } from '../base/cast.ts'
export { nameIds, onPage, who, whoAll, writeText } from '../base/names.ts'
export { idOf, serverAt } from '../features/sites/own-names.ts'
export { asSentence } from '../features/situation/sentences.ts'
export { splitAmount } from '../features/script/process-words.ts'
export { withoutFences } from '../base/code-fence.ts'
export { firstWhere } from '../base/collections/binary-search.ts'
export { distinct, sum } from '../base/collections/lists.ts'
export { getOrInsert, groupBy } from '../base/collections/maps.ts'
export { readDecimal } from '../base/decimal.ts'
export { decodeText } from '../base/decode-text.ts'
export { hashName, hashString, mix, mixNumber, mixString, mixValue } from '../base/hash.ts'
export { LayeredMap } from '../base/layered-map.ts'
export { Log } from '../base/log.ts'
export { ceilLog10, ceilLog2, exp, ln, power } from '../base/math.ts'
export { demandBytes } from '../base/murmur/demand.ts'
export {
  cassandraToken,
  finish32,
  murmur,
  murmur3x64128,
  murmur3x8632,
  murmurX64,
  murmurX86,
} from '../base/murmur/murmur3.ts'
export { word } from '../base/murmur/u64.ts'
export { utf8 as encodeUtf8 } from '../base/murmur/utf8.ts'
export { type Distribution, draw, Random, sample, stream } from '../base/random.ts'
export { fail, ok, type Result } from '../base/result.ts'
export { shorten } from '../base/text/shorten.ts'
export { parseDelay, parseWhole } from '../base/typed/amounts.ts'
export { unquoted } from '../base/typed/quotes.ts'
export {
  formatDuration,
  formatInstant,
  type Micros,
  ms,
  MS,
  parseDuration,
  SECOND,
  seconds,
  toMs,
} from '../base/units.ts'

export { elapsed, instantAt } from '../kernel/clock.ts'
export type { Command } from '../kernel/command.ts'
export { type Event, eventCode, type EventOf, eventSet, type EventType, HANDLED } from '../kernel/event.ts'
export { Simulation } from '../kernel/simulation.ts'
export type {
  Awaited,
  Channel,
  Env,
  LabTypes,
  MessageId,
  NetworkSettings,
  OperationId,
  Place,
  Process,
  ProcessId,
  ProcessSetup,
  SendOptions,
  Setup,
  Status,
  TimerView,
  Workload,
  World,
  WriteId,
} from '../kernel/types.ts'

export type { Given } from '../features/start/given.ts'
export type {
  StartContext,
  StartFinding,
  StartModel,
  StartQuestion,
  StartViolation,
} from '../features/start/start-model.ts'
export { playTrial, type Trial } from '../features/start/trial.ts'
export { startOf } from '../features/start/start-of.ts'

export { type Dice, upTo } from '../features/practice/dice.ts'
export type { HistoryPanel, LogsPanel } from '../features/practice/figure.ts'
export type { Difficulty, OwnNumbers, Pose, Posed, PracticeKind } from '../features/practice/kind.ts'
export { mark, type Sketch } from '../features/practice/sketch.ts'
export { Rehearsal } from '../features/practice/rehearsal.ts'
export { crossingOf } from '../features/cuts/judge.ts'
export { type ConsistencyModel, judgeModel } from '../check/textbook/judge.ts'
export { historyText, operationText, type TextbookOperation } from '../check/textbook/textbook-history.ts'
export { verdictLines } from '../check/textbook/verdict-words.ts'

export { isWrong, type JudgedAnswer, UNACKNOWLEDGED, type WrongAnswer } from '../check/answers/judged-answer.ts'
export {
  type Answered,
  type Fate,
  type Instant,
  type Loss,
  type SavedWrite,
  store,
  type Write,
  writeIn,
} from '../check/ledger/store.ts'
export { LINEARIZABILITY, linearizable } from '../check/linearizability/linearizable.ts'
export { models } from '../check/models.ts'
export { type Finding, gate, monitor, type Monitor, type Showing, shownBy, type Upshot } from '../check/monitor.ts'
export type { Model } from '../check/operation.ts'
export { canonical, same } from '../check/plain.ts'
export type { Answer, HistoryReader } from '../check/reader.ts'
export {
  commonName,
  type Cycle,
  type Edge,
  excludes,
  findCycle,
  graphOf,
  type IsolationLevel,
  LEVELS,
} from '../check/transactions/graph.ts'

export type {
  ButtonControl,
  ChoiceControl,
  ChoiceOption,
  Control,
  ControlContext,
  Controls,
  Effect,
  Inputs,
  NewRun,
} from '../features/controls/control.ts'
export type { MenuAction, ProcessMenu } from '../features/controls/menu.ts'
export { type Fault, type FaultKind, faultKindsText } from '../features/situation/fault.ts'
export { casesOver, chooseHeadline } from '../features/situation/headline-cases.ts'
export { headlines, type Reason } from '../features/situation/headlines.ts'
export { joinSentences, LONGEST_HEADLINE } from '../features/situation/sentences.ts'
export { whatHappened } from '../features/situation/what-happened.ts'
export { asCause, chainOf, eventOf } from '../features/situation/chain.ts'
export {
  blockerOf,
  briefObstacle,
  crashOf,
  cutOff,
  obstacle,
  repairs,
  timerOf,
  withSetting,
} from '../features/situation/faults.ts'
export { type Headline, isUnderWay, type Situate, type Situation } from '../features/situation/situation.ts'
export type { Phase } from '../features/situation/phase.ts'
export {
  actionPhase,
  failedPhase,
  phase,
  type PhaseDraft,
  phasesInOrder,
} from '../features/situation/phases-in-order.ts'
export type {
  Cause,
  Request,
  Suggest,
  Suggestion,
  SuggestionContext,
  Suggestions,
  ToldEvent,
} from '../features/situation/suggestion.ts'
export type {
  ConfigContext,
  ConfigFile,
  ConfigFileReader,
  LeftSetting,
  TakenSetting,
} from '../features/definition/config-file.ts'
export type { CutContents, CutCount, CutEvent, CutModel, CutReport } from '../features/cuts/cut-model.ts'
export { isInSite, noServerRuns } from '../features/conditions/common-predicates.ts'
export type { LabFindings, LabOutcomes, ServerFact } from '../features/conditions/findings.ts'
export type { LabConsole } from '../features/definition/console.ts'
export { resultsOf } from '../features/outcome/results-of.ts'
export { amountOf, timeOf } from '../features/outcome/amounts.ts'
export type { LabResults, Played, RunResult } from '../features/outcome/result.ts'
export { otherLoss } from '../features/what-if/model.ts'
export type { Variation, WhatIfModel } from '../features/what-if/model.ts'
export type { Cure, Cures } from '../features/definition/cures.ts'
export type { AnyLab, AnyLabBase, AtOnce, Lab, LabBase, LaneStyle, Window } from '../features/definition/definition.ts'
export type { Mistake, Preset, Setting, SettingContext } from '../features/definition/parts/setting.ts'
export { byPattern, type Meaning, type Predicate, type Seen } from '../features/definition/parts/predicate.ts'
export type { Requests, Verb } from '../features/definition/parts/verb.ts'
export type { Topic } from '../features/definition/parts/topic.ts'
export type { FigureCheck, WrittenFigure } from '../features/definition/figures.ts'
export { glossaryOf } from '../features/definition/glossary.ts'
export type { HuntHints, MistakePlan } from '../features/definition/hunt.ts'
export { metric, type Metric } from '../features/definition/metrics.ts'
export type { Picture } from '../features/definition/pictures.ts'
export { type Property, readProperties } from '../features/definition/properties-text.ts'
export type { ScriptReader } from '../features/definition/script-reader.ts'
export {
  type Act,
  type Draw,
  type OpeningStep,
  type SearchStage,
  type StandIns,
  type SearchModel,
  type SmallSetup,
  Unreadable,
  type WitnessTest,
} from '../features/run/search-model.ts'
export { serversWithClients } from '../features/definition/servers-with-clients.ts'
export { defaultSetup } from '../features/definition/setup.ts'
export type { Study, StudyProgress } from '../features/definition/study.ts'
export { byLatency, byLoss, byServers, rangeText, rowsOf } from '../features/survey/comparisons.ts'
export type { SiteSurvey } from '../features/survey/outage.ts'
export type { Survey, SurveyRun } from '../features/survey/survey.ts'
export type { ContentsField } from '../features/narration/contents-view.ts'
export { plainContents } from '../features/narration/contents.ts'
export { causeOf, type Explainer } from '../features/narration/explain.ts'
export type { Holding, StateCell, StateRow } from '../features/cause/diagram.ts'
export { MOST_CELLS, MOST_LANES, MOST_ROWS, serverRow, valueRow } from '../features/cause/diagram.ts'
export { type AskedHeadline, type Subject, subjects } from '../features/cause/subject.ts'
export { drawAbandoned } from '../features/cause/abandoned.ts'
export type { Search, TripFilter } from '../features/cause/search.ts'
export type { Inquiry, MarkLook, Requested, Trace } from '../features/cause/sketch.ts'
export { bySeq, firstPerLink, isLostTrip, isNote, type Noted, type Trip } from '../features/cause/trip.ts'
export { defineFacts } from '../features/narration/fact.ts'
export { idsOf, names, verb } from '../features/narration/list-of.ts'
export { type OutcomeWords, say, type Sentence, turn } from '../features/narration/sentence.ts'
export { byType, linesByType } from '../features/narration/by-type.ts'
export type { Fallen, Flying, WorldView } from '../features/narration/world-view.ts'
export { roleStudy } from '../features/rules/play-role.ts'
export type { Cell as RoleCell, Role } from '../features/rules/role-play.ts'
export type { Traced } from '../kernel/types.ts'
export { type Algorithm, listing } from '../features/rules/algorithm.ts'
export type { ProofStep } from '../features/rules/proof.ts'
export { keptIn, type Procedure, type Rulebook, type Variable } from '../features/rules/rulebook.ts'
export { joinSiteVerb } from '../features/script/join-site-verb.ts'
export { joinVerb } from '../features/script/join-verb.ts'
export { pickKey } from '../features/script/pick-key.ts'
export {
  bySides,
  cutOffServers,
  divide,
  linksToCut,
  linksToMend,
  pairsAcross,
  serversOf,
  sidesOf,
  cutsOfNewcomer,
} from '../base/sides.ts'
export { linksBetween } from '../features/script/script-command.ts'
export type { ScriptCommand } from '../features/script/script.ts'

export { MAX_SQL_CHARACTERS } from '../files/scenario/limits.ts'
export type { ScenarioFile } from '../files/scenario/scenario-schema.ts'

export { slowestFrom, slowPages } from '../calculators/facts.ts'
export { calculators } from '../calculators/formulas.ts'

export {
  homeServer,
  leaderClient,
  type LeaderClientOptions,
  type LeaderClientState,
  nextServer,
  type OpenRequest,
  requestClient,
  type RequestClientState,
  serialOf,
} from './client.ts'
export { constant, networkWith, uniform } from './network.ts'
export { type Listeners, type SetupChange, setupWith, simulate } from './simulate.ts'
export { runningServers, stateOfKind } from './states.ts'
export { fromVersion, type Versioned } from './versions.ts'
export { type ClientFields, clientFields, type ProcessFields, processFields } from './view-fields.ts'
export {
  acts,
  asks,
  chosenClient,
  configures,
  crashButton,
  deciding,
  labelledOptions,
  nextValue,
  numberChoice,
  numberOptions,
  replays,
  processOptions,
  requestControls,
  restartButton,
} from './controls.ts'
export { type KeySyntax, keyVerb, pairVerb, pairWarning, randomKey, swapVerb } from './key-value.ts'
export { diskLies, medianSync, brokenByLie } from './disks.ts'
export { defineMistakes, hasMistake } from './mistakes.ts'
export { choice, count, defaultsOf, duration, listSettings, settingsOf, text, toggle } from './settings.ts'
export type { ConfigOf } from './settings.ts'
export { wholeNumbers } from '../features/controls/setting-control.ts'
export { ordinalsOf } from '../features/narration/ordinals.ts'
export { allOf, capitalize, lines, listOf, percent, plural } from './text.ts'
export { type CommonParts, labWithVariants, variant } from './variants.ts'
export { act, clientBeside, invoke, serverVerb, type VerbResult, withServer } from './verbs.ts'

export * as u64 from '../base/murmur/u64.ts'
export * as utf8 from '../base/murmur/utf8.ts'
export { type Hint, hintText, tryThis } from '../features/narration/hint.ts'
export {
  copiesOf,
  hasSites,
  longestRoundTrip,
  namesBySite,
  newServer,
  newServersSide,
  type Sited,
  siteOf,
} from '../features/sites/sites.ts'
export { siteFaults, siteNews, withSiteNews } from '../features/situation/site-news.ts'
export { atLiveSites, cableLinks, crashSite, isSiteDown, restartSite } from '../features/sites/site-commands.ts'
export { spelledWord } from '../features/definition/config.ts'
