// The items that are written as code or found by `import.meta.glob`. `write-modules.ts` bundles and runs this file.
import type { LabCard } from '../../src/app/frame/catalogue/lab-card.ts'
import { allTerms } from '../../src/app/frame/catalogue/terms.ts'
import type { Source } from '../../src/app/learn/ask/search/item.ts'
import { QUESTIONS } from '../../src/app/learn/calculators/questions.ts'
import { anchorOf, CONTENTS } from '../../src/app/learn/manual/pages.ts'
import type { Algorithm } from '../../src/features/rules/algorithm.ts'
import type { Survey } from '../../src/features/survey/survey.ts'
import type { LabTypes } from '../../src/kernel/types.ts'
import type { KindsModule } from '../../src/practice/question.ts'
import { listingOf, ROLES } from '../../src/practice/roles.ts'
import { openingOf, plain } from './plain.ts'

const byLab = <T>(files: Record<string, T>, sourcesOf: (file: T, lab: string) => Source[]): Source[] =>
  Object.entries(files).flatMap(([path, file]) => sourcesOf(file, path.split('/')[3] ?? ''))

const labs = byLab(
  import.meta.glob<LabCard>('/src/labs/*/pictures/card.json', { eager: true, import: 'default' }),
  ({ title, says, subject = '', topicTitles }, lab) => [
    { kind: 'lab', id: lab, lab, title, line: says, names: [subject, ...Object.values(topicTitles)] },
  ],
)

const isSurvey = (value: unknown): value is Survey => value instanceof Object && 'lessons' in value && 'play' in value

const surveys = byLab(
  import.meta.glob<object>(['/src/labs/*/surveys/*.ts', '!**/*.test.ts'], { eager: true }),
  (file, lab) =>
    Object.values(file)
      .filter(isSurvey)
      .map(({ id, title, does, axis, comparisons, keywords = [] }) => ({
        kind: 'survey',
        id: `${lab}/${id}`,
        lab,
        title,
        line: `In each run, ${does}.`,
        names: keywords,
        about: [id, axis, ...comparisons.map(({ label }) => label)].join(' '),
      })),
)

/** Only the title: the questions are generated, and the rule would be a hint. */
const practice = byLab(
  import.meta.glob<KindsModule>('/src/labs/*/practice/kinds.ts', { eager: true }),
  ({ kinds }, lab) =>
    kinds.map(({ id, title, lessons: [lesson] }) => ({
      kind: 'practice',
      id,
      lab,
      title,
      line: 'Exercises to work out by hand, marked at once.',
      lesson,
    })),
)

const roles = ROLES.map((role): Source => {
  const { title, about } = listingOf(role)
  return { kind: 'role', id: role.value, lab: role.lab, title, line: about, lesson: role.lesson }
})

/** Only the algorithms' names are indexed. Their full text would crowd out the answers to other questions. */
const rules = byLab(
  import.meta.glob<Algorithm<LabTypes>[]>('/src/labs/*/narration/**/algorithms.ts', {
    eager: true,
    import: 'algorithms',
  }),
  (algorithms, lab) =>
    algorithms.map(({ id, title, keywords = [], lessons: [lesson] = [] }) => ({
      kind: 'rules',
      id: `${lab}/${id}`,
      lab,
      title: `${title}: the rules`,
      line: 'Pseudocode, with what it assumes, what it guarantees, and why.',
      names: [title, ...keywords],
      lesson: lesson && `${lab}/${lesson}`,
    })),
)

const calculators = Object.entries(QUESTIONS).map(
  ([id, { question, about, tab, keywords }]): Source => ({
    kind: 'calculator',
    id,
    lab: '',
    title: question,
    line: about,
    names: [tab, ...keywords],
    lesson: 'raft/calculators',
  }),
)

const terms = (await allTerms()).map(
  ({ lab, term, forms = [], says }): Source => ({
    kind: 'term',
    id: `${lab}/${term}`,
    lab,
    title: term,
    line: plain(says),
    names: forms,
  }),
)

/** Other names of a section, by the start of its heading. */
const SECTION_NAMES: Record<string, string[]> = {
  'What if…': ['compare two runs', 'replay with another setting'],
  Chapters: ['handout', 'lecture notes', 'revise for an exam'],
  'Save a backup': ['back up my work', 'restore a backup', 'move my work to another browser'],
  'What a student does': ['hand in homework', 'submit homework', 'hand in an assignment', 'submit an assignment'],
  'Mark the hand-ins': ['mark homework', 'grade homework', 'mark assignments', 'grade assignments'],
}

/** A section is also found by the buttons that it names, which are in italics. */
const manual = CONTENTS.flatMap(({ pages }) => pages).flatMap(({ id, title, text }) =>
  text
    .replaceAll(/^```[^]*?^```/gm, '')
    .split(/^#{2,3} /m)
    // The headings of the notes on upgrading only repeat the names of labs and features.
    .slice(0, id === 'UPGRADING' ? 1 : undefined)
    .map((section, i): Source => {
      const [heading = ''] = section.split('\n')
      const common = { kind: 'manual', lab: '', body: [id, section.match(/\*[A-Z][\w ]+\*/g)].join(' ') } as const
      return i === 0
        ? { ...common, id, title, line: openingOf(/^\p{L}.*/mu.exec(section)?.[0] ?? '') }
        : {
            ...common,
            id: `${id}#${anchorOf(heading)}`,
            title: plain(heading),
            names: SECTION_NAMES[heading.split(':')[0] ?? ''] ?? [],
            line: `In “${title}”.`,
          }
    }),
)

export const sources = [
  ...labs,
  ...surveys,
  ...practice,
  ...roles,

  ...rules,
  ...calculators,
  ...terms,
  ...manual,
]
