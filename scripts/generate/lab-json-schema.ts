import { TIME_PATTERN, TIME_SOURCE } from '../../src/base/typed/patterns.ts'
import { formatDuration } from '../../src/base/units.ts'
import type { LabTypes } from '../../src/kernel/types.ts'
import type { AnyLab } from '../../src/features/definition/definition.ts'
import type { Predicate } from '../../src/features/definition/parts/predicate.ts'
import type { Setting } from '../../src/features/definition/parts/setting.ts'
import { commonPredicatesOf } from '../../src/features/conditions/common-predicates.ts'
import { VERB_HELP } from './verb-help.ts'

type Schema = Readonly<Record<string, unknown>>

/** What a lab adds to the schema of scenarios, by name: its verbs, settings, mistakes and sentences, with what they mean. */
export function labJsonSchemas(lab: AnyLab): Readonly<Record<string, Schema>> {
  const ref = (part: string): Schema => ({ $ref: `#/definitions/${lab.id}.${part}` })
  const sentences = [...lab.predicates, ...commonPredicatesOf(lab)]
  const condition = ref('condition')
  const expected = ref('expected')
  const part = ref('part')
  const question = { properties: { when: condition, choices: { items: { properties: { when: condition } } } } }
  const step = { allOf: [part], properties: { then: { items: part }, questions: { items: question } } }
  return {
    [lab.id]: {
      properties: {
        setup: { properties: { config: settingsSchema(lab, lab.settings), mistakes: { items: mistakeSchema(lab) } } },
        script: { items: part },
        steps: { items: step },
        challenge: { properties: { goal: expected } },
        expect: { items: expected },
      },
    },
    [`${lab.id}.part`]: {
      properties: {
        when: condition,
        unless: condition,
        do: { anyOf: [{ type: 'array', items: ref('command') }, ref('command')] },
      },
    },
    [`${lab.id}.command`]: commandSchema(lab),
    [`${lab.id}.condition`]: conditionSchema(lab, sentences),
    [`${lab.id}.expectation`]: {
      type: 'string',
      anyOf: [condition, { pattern: joined(sentences, `${BEFORE}|always\\s+|eventually\\s+`, `${AFTER}|${WITHIN}`) }],
    },
    [`${lab.id}.expected`]: {
      anyOf: [ref('expectation'), { type: 'object', properties: { expect: ref('expectation') } }],
    },
  }
}

const SCALAR = ['string', 'number', 'boolean']
const SPACE = '\\s+'
const BEFORE = 'not\\s+|\\(\\s*'
const AFTER = '\\s*\\)'
const WITHIN = `\\s+within\\s+${TIME_SOURCE}`

/** Editors offer the examples with what they mean. The pattern says whether a text consists of sentences of this lab. */
const conditionSchema = (lab: AnyLab, sentences: readonly Predicate<LabTypes>[]): Schema => ({
  type: 'string',
  anyOf: [
    ...sentences.map((each) => ({ const: exampleOf(lab, each), description: each.says })),
    { pattern: joined(sentences, BEFORE, AFTER) },
  ],
})

/** Sentences with `and` and `or` between them. A regular expression counts no parentheses; the reader does. */
function joined(sentences: readonly Predicate<LabTypes>[], before: string, after: string): string {
  const one = `(?:${before})*(?:${sentences.map(patternOf).join('|')})(?:${after})*`
  return `^\\s*${one}(?:${SPACE}(?:and|or)${SPACE}${one})*\\s*$`
}

const isSlot = (word: string): boolean => /^[A-Z]{2,}$/.test(word)

/** In a question `{}` stands for each choice. */
const patternOf = ({ pattern }: Predicate<LabTypes>): string =>
  pattern
    .split(' ')
    .map((word) =>
      isSlot(word) ? (word === 'NUMBER' ? '(?:\\d+|\\{\\})' : '(?:"[^"]*"|“[^”]*”|[^\\s()"“]+)') : literal(word),
    )
    .join(SPACE)

const literal = (word: string): string => word.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')

function exampleOf(lab: AnyLab, { pattern, words }: Predicate<LabTypes>): string {
  const processes = lab.processes(lab.defaults.servers)
  const servers = processes.filter(({ beside }) => beside === undefined).map(({ id }) => id)
  const client = processes.find(({ beside }) => beside !== undefined)?.id ?? 'c1'
  const names: Record<string, string> = {
    CLIENT: client,
    NUMBER: '1',
    KEY: 'x',
    VALUE: '5',
    OPERATION: `${client}#1`,
    MONITOR: `"${lab.monitors[0]?.name ?? ''}"`,
    LEVEL: words?.[0] ?? 'eventual',
    WORD: words?.[0] ?? 'word',
    TYPE: 'TYPE',
  }
  // Two servers of one sentence are two.
  return pattern.replaceAll(/\b[A-Z]{2,}\b/g, (slot) => names[slot] ?? servers.shift() ?? slot)
}

/** One object with every verb, so that an editor offers them all and marks what is none. */
function commandSchema(lab: AnyLab): Schema {
  const house = Object.entries(VERB_HELP).map(([name, says]) => [name, { ...houseValue(lab, name), description: says }])
  const own = lab.verbs.map(({ name, says, example }) => [
    name,
    { type: SCALAR, description: says, examples: [example[name]] },
  ])
  const options = new Set(lab.verbs.flatMap((verb) => verb.options ?? []))
  const beside = [...options].map((option) => [
    option,
    { type: SCALAR, description: `With ${verbsWith(lab, option)}.` },
  ])
  const named = ['as', { type: 'string', description: 'A name for the operation, which conditions can use.' }]
  return {
    type: 'object',
    minProperties: 1,
    properties: Object.fromEntries([...house, ...own, ...beside, named]) as Schema,
    additionalProperties: false,
  }
}

const verbsWith = ({ verbs }: AnyLab, option: string): string =>
  verbs
    .filter(({ options = [] }) => options.includes(option))
    .map(({ name }) => name)
    .join(', ')

function houseValue(lab: AnyLab, verb: string): Schema {
  if (verb === 'workload') return { anyOf: [{ const: 'off' }, { type: 'object' }] }
  if (verb === 'configure')
    return settingsSchema(
      lab,
      lab.settings.filter(({ live }) => live),
    )
  if (verb !== 'mistake') return { type: 'string' }
  const names = lab.mistakes.map(({ name }) => name)
  return { anyOf: [mistakeSchema(lab), { enum: names.map((name) => `${name} off`) }] }
}

const mistakeSchema = ({ mistakes }: AnyLab): Schema => ({
  anyOf: mistakes.map(({ name, breaks }) => ({ const: name, description: breaks })),
})

function settingsSchema(lab: AnyLab, settings: AnyLab['settings']): Schema {
  const usual = lab.defaults.config as Record<string, unknown>
  const properties = settings.map((setting) => [
    setting.key,
    { ...settingSchema(setting, usual[setting.key]), description: `${setting.says} (${setting.source})` },
  ])
  return { type: 'object', properties: Object.fromEntries(properties) as Schema, additionalProperties: false }
}

function settingSchema({ kind, words }: Setting<never>, usual: unknown): Schema {
  switch (kind.type) {
    case 'duration':
      return { type: 'string', pattern: TIME_PATTERN.source, default: formatDuration(usual as number) }
    case 'count': {
      const number = { type: 'integer', minimum: kind.min, maximum: kind.max }
      const spellings = words?.among.flatMap((word) => [word, word.toLowerCase()])
      return { ...(spellings ? { anyOf: [number, { enum: spellings }] } : number), default: usual }
    }
    case 'switch':
      return { enum: [true, false, 'on', 'off'], default: usual }
    case 'choice':
      return { enum: kind.among, default: usual }
    case 'text':
      return { type: 'string', maxLength: kind.max, default: usual }
  }
}
