import type { AnyLab } from '../../lab/definition/definition.ts'
import { readScriptCommand } from '../../lab/script/script-command.ts'
import type { AnyRun } from '../messages.ts'
import { BareTimeline, type TimelineOptions } from './bare-timeline.ts'

/** A seekable run that can follow a script. */
export class Timeline extends BareTimeline {
  constructor(lab: AnyLab, run: AnyRun, options: TimelineOptions = {}) {
    super(lab, run, { ...options, readCommand: readScriptCommand })
  }
}
