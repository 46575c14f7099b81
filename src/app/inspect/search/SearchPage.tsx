import { useState } from 'react'
import { ToolBar, ToolDialog } from '../../frame/tools/ToolPage.tsx'
import { useSearch } from './search-controller.ts'
import { SearchForm } from './SearchForm.tsx'
import { SearchPicture } from './SearchPicture.tsx'
import { ChosenState, SearchVerdict } from './SearchVerdict.tsx'
import { StageList } from './StageList.tsx'
import './search.css'

/** The search in place of the whole page: its picture, its verdict and its bounds. */
export function SearchPage() {
  const { origin, job, news } = useSearch()
  const [choice, setChoice] = useState<{ job: unknown; state: number | null }>({ job: null, state: null })
  const states = news?.type === 'states' ? news : null
  const chosen = choice.job === job ? choice.state : null
  const choose = (state: number | null) => setChoice({ job, state })
  return (
    <ToolDialog name="Try every order">
      <ToolBar>
        <span className="search-lab">{origin?.lab.about.title} · Try every order</span>
      </ToolBar>
      <div className="search" data-staged={job?.stages && ''} data-refused={news?.type === 'refused' || undefined}>
        <div className="tool-question">
          <h2>
            {job?.request.goal
              ? `Can this happen: ${job.request.goal}?`
              : job?.stages
                ? 'Does one of these situations break a property?'
                : 'Can any order of events break a property?'}
          </h2>
        </div>
        {news?.type !== 'refused' && (
          <div className="tool-card">
            {states?.stages && <StageList stages={states.stages} />}
            {states && !states.stages && (
              <SearchPicture {...states} chosen={chosen} onChoose={states.result ? choose : undefined} />
            )}
          </div>
        )}
        {job !== null && states?.graph && chosen !== null ? (
          <ChosenState {...{ job, chosen }} graph={states.graph} onBack={() => choose(null)} />
        ) : (
          <SearchVerdict />
        )}
        <SearchForm />
      </div>
    </ToolDialog>
  )
}
