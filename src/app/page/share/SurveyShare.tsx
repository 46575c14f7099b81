import { useStore } from '../../core/store.ts'
import { fitsAddress, queryOf } from '../../play/survey/address.ts'
import { chartFileName, PartialNote } from '../../play/survey/saving.tsx'
import type { Chart } from '../../play/survey/session.ts'
import { Exports } from '../../share/exports/Exports.tsx'
import { ViewLink, ViewPicture } from './view-parts.tsx'

/** A chart as a link, a picture or an HTML file. */
export function SurveyShare({ chart }: { chart: Chart }) {
  const { lab, plan, parameters } = chart
  const { id, title } = plan.question
  const content = async () => ({ query: { theme: useStore.getState().theme, ...parameters }, link: '' })
  return (
    <>
      {fitsAddress(parameters) ? (
        <ViewLink
          title={title}
          query={queryOf(parameters)}
          says="Plays the same runs again, and gives the same chart."
        />
      ) : (
        <p>This run is too long for a link. The HTML file holds all of it.</p>
      )}
      <ViewPicture title={title} selector=".survey-card" nameOf={(format) => chartFileName(chart, format)}>
        <PartialNote chart={chart} />
      </ViewPicture>
      <Exports
        slides={null}
        html={{ name: [lab.id, id], says: 'This chart, with every run to watch.', labs: [lab.id], content }}
      />
    </>
  )
}
