import { capitalize } from '../../../../kit/text.ts'
import { MenuItem } from '../../../../ui/controls/Menu.tsx'
import { onDemand } from '../../../../ui/later.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import type { TransactionsConfig } from '../../protocol/config.ts'
import type { DatabaseView } from '../../view-model/view-types.ts'
import { type Level, LEVELS } from '../../protocol/database/statements/statement.ts'
import { MenuTool } from '../MenuTool.tsx'
import { exampleOf, EXAMPLES } from '../../view-model/database/examples.ts'
import { type DatabaseProps, replayAt } from './props.ts'
import { runNext } from './run-next.ts'
import { openEditor, useSqlDraft } from './sql-draft.ts'

const SqlDialog = onDemand(async () => (await import('./Sql.tsx')).SqlDialog)

const METHODS = [
  ['versions', 'Row versions, as in PostgreSQL'],
  ['locks', 'Locks, as in SQL Server'],
] as const

/** Chooses the statements and their isolation, and offers the next thing to do. */
export function DatabaseBar(props: DatabaseProps) {
  const { world, begin } = props
  const config = world.config as TransactionsConfig
  const isEditing = useSqlDraft(({ isOpen }) => isOpen)
  const example = exampleOf(config)
  const fixed = begin === undefined ? 'The setup is fixed here' : null
  return (
    <>
      <MenuTool label="Example" text={example?.name ?? 'Example'}>
        {EXAMPLES.map(({ name, story, plan, schema, level, method = 'versions' }) => (
          <MenuItem
            key={name}
            checked={name === example?.name}
            detail={story}
            disabled={fixed}
            onChoose={() =>
              begin?.({
                config: { plan, schema, level, method, rows: 'x = 100', overrideLevel: false, trigger: false },
              })
            }
          >
            {name}
          </MenuItem>
        ))}
        <hr className="menu-line" />
        <MenuItem disabled={fixed} onChoose={() => begin?.({ config: {} })}>
          Start over
        </MenuItem>
      </MenuTool>
      <Tool popup="dialog" onClick={() => openEditor(config)}>
        Edit SQL
      </Tool>
      <LevelMenu {...props} fixed={fixed} />
      <NextAction {...props} />
      {isEditing && <SqlDialog {...props} />}
    </>
  )
}

function LevelMenu({ fixed, ...props }: DatabaseProps & { fixed: string | null }) {
  const { database, begin } = props
  return (
    <MenuTool label="Isolation level" text={capitalize(database.level)}>
      {LEVELS.map((level) => (
        <MenuItem
          key={level}
          checked={level === database.level}
          {...verdictAt(level, database)}
          disabled={fixed}
          onChoose={() => replayAt(level, props)}
        >
          {capitalize(level)}
        </MenuItem>
      ))}
      <hr className="menu-line" />
      {METHODS.map(([method, text]) => (
        <MenuItem
          key={method}
          checked={method === database.method}
          disabled={fixed}
          onChoose={() => begin?.({ config: { method }, replay: true })}
        >
          {text}
        </MenuItem>
      ))}
    </MenuTool>
  )
}

/** The result of the same statements at a level, once it is known. */
function verdictAt(level: Level, { ring: { ladder } }: DatabaseView): { detail?: string } {
  const step = ladder.find((one) => one.level === level)
  const worst = ladder.findLast(({ anomaly }) => anomaly !== null)?.anomaly
  return step === undefined ? {} : { detail: step.anomaly ? `allows this ${step.anomaly}` : `prevents this ${worst}` }
}

/** Runs the next planned statement; at the end of the plan, replays it at the level that prevents its anomaly. */
function NextAction(props: DatabaseProps) {
  const { database, dispatch, begin } = props
  const { sessions, turn, graph, level } = database
  const session = sessions.find(({ id }) => id === turn)
  const cure = graph.anomaly?.final === true ? graph.anomaly.excludedFrom : null
  if (begin === undefined || sessions.some(({ next, busy }) => next.length > 0 || busy))
    return (
      <Tool
        className="button primary"
        uses="ask"
        title={`${turn}: ${session?.next[0]?.text}`}
        disabled={session === undefined ? 'No session can run a statement now' : null}
        onClick={() => session !== undefined && dispatch(runNext(session))}
      >
        Run next
      </Tool>
    )
  return cure === null || cure === level ? (
    <Tool className="button primary" onClick={() => begin({ config: {} })}>
      Start over
    </Tool>
  ) : (
    <Tool className="button primary" onClick={() => replayAt(cure, props)}>
      Replay as {cure}
    </Tool>
  )
}
