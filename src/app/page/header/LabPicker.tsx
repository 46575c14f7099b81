import { onDemand } from '../../../ui/later.ts'
import { Icon } from '../../../ui/icons.tsx'
import { useStore } from '../../core/store.ts'
import { MenuButton, useMenuButton } from '../../../ui/controls/MenuButton.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { useCourse } from '../../frame/catalogue/use-course.ts'
import { goToLab, MAIN_LABS, useTopics } from '../../frame/catalogue/topics.ts'
import { TopicItems } from '../../frame/catalogue/TopicItems.tsx'
import { comparisonOf } from '../../core/mode.ts'
import { PageTitle } from '../../frame/controls/PageTitle.tsx'
import { QuietButton } from '../../../ui/controls/buttons.tsx'

const LabMenu = onDemand(async () => (await import('../../frame/catalogue/LabMenu.tsx')).LabMenu)
const LessonMenu = onDemand(async () => (await import('../../learn/lesson/LessonMenu.tsx')).LessonMenu)

/** The three main labs as tabs, the menu of all labs, and the topic. A lesson has only its title, which opens its outline. */
export function LabPicker({ hasTabs }: { hasTabs: boolean }) {
  const id = useStore((s) => s.lab?.engine.id ?? s.run?.lab ?? '')
  const title = useStore((s) => s.lab?.engine.about.title ?? 'Lab')
  const scenario = useStore((s) => s.scenario)
  const isWelcome = useStore((s) => s.welcome)
  const topics = useTopics()
  const current = isWelcome ? undefined : topics.current
  const { open, close, button } = useMenuButton()
  const comparison = useStore(comparisonOf)
  const guide = comparison ?? (scenario?.playback.isLocked ? scenario : null)
  const number = useCourse(guide !== null)?.find((lesson) => lesson.id === guide?.id)?.number
  const isLesson = number !== undefined || (comparison === null && scenario?.playback.isLocked && !scenario.challenge)
  const topic = current === undefined || current.title === title ? title : `${title}: ${current.title}`
  const name = isWelcome ? 'Distributed systems you can break' : ((guide ?? scenario)?.title ?? topic)
  const place = current === undefined ? title : `${title}, ${current.title}`
  const labName = guide === null ? `${place}. All labs` : `${title}, ${guide.title}`
  return (
    <nav
      className="labs"
      aria-label="Labs"
      data-main={(guide === null && id in MAIN_LABS) || undefined}
      data-topic={(guide === null && current !== undefined) || undefined}
    >
      <PageTitle name={name} />
      {guide === null && hasTabs && (
        <Segments label="Main labs" options={TABS} value={id} onChange={(lab) => goToLab(lab, 'experiment')} />
      )}
      <div className="labs-all">
        <QuietButton
          aria-label={isLesson ? `Outline: ${number ?? ''} ${name}` : `Lab: ${comparison?.title ?? labName}`}
          title={isLesson ? 'This lesson’s outline, and the lessons around it' : 'All labs'}
          {...button}
        >
          <span className="labs-name">
            {guide !== null && <span className="dim">{number} </span>}
            <span>{guide?.title ?? title}</span>
            {guide === null && current !== undefined && <span className="labs-topic">{current.title}</span>}
          </span>
          <Icon name="chevronDown" />
        </QuietButton>
        {open && isLesson && <LessonMenu id={guide?.id ?? ''} title={name} onClose={close} />}
        {open && !isLesson && (
          <LabMenu open={comparison?.id ?? id} onClose={close} isComparison={comparison !== null} />
        )}
      </div>
      {guide === null && current !== undefined && (
        <MenuButton label={`Topic: ${current.title}`} title="The topics of this lab" text={current.title} side="below">
          <TopicItems />
        </MenuButton>
      )}
    </nav>
  )
}

const TABS = Object.entries(MAIN_LABS).map(([value, label]) => ({ value, label }))
