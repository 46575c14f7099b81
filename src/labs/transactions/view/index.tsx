import { afterFirstPaint, type LabProps, type LabView, onDemand, PanelSkeleton, useInputs } from '../../../ui/index.ts'
import { spellInShop } from '../narration/shop/labels.ts'
import type { TransactionsConfig } from '../protocol/config.ts'
import type { TransactionsView } from '../view-model/view-types.ts'
import { describe } from './describe.ts'
import './stage.css'
import './tools.css'

type Props = LabProps<TransactionsView>

// The SQL engine fills this lab's share of the first load, so each topic loads its own stage.
const DatabaseStage = onDemand(async () => (await import('./database/DatabaseStage.tsx')).DatabaseStage)
const ShopStage = onDemand(async () => (await import('./shop/ShopStage.tsx')).ShopStage)
const Levels = onDemand(async () => (await import('./database/Levels.tsx')).Levels, PanelSkeleton)
const Order = onDemand(async () => (await import('./database/Order.tsx')).Order, PanelSkeleton)
const Sql = onDemand(async () => (await import('./database/Sql.tsx')).Sql, PanelSkeleton)
const SqlDialog = onDemand(async () => (await import('./database/Sql.tsx')).SqlDialog)
const Books = onDemand(async () => (await import('./shop/Books.tsx')).Books, PanelSkeleton)
const Disks = onDemand(async () => (await import('./shop/Books.tsx')).Disks, PanelSkeleton)

const isShop = (config: object): boolean => (config as TransactionsConfig).layout === 'shop'
const isDatabase = (config: object): boolean => !isShop(config)

export const view: LabView<TransactionsView> = {
  Stage,
  Companion: Editor,
  spell: (text, { database }) =>
    database === null
      ? spellInShop(text)
      : text.replaceAll(/\bT(\d)(?:\.\d+)?\b/g, (id, n: string) => database.doctors?.[Number(n) - 1] ?? id),
  panels: [
    { id: 'levels', title: 'Levels', isFor: isDatabase, Component: Levels },
    { id: 'order', title: 'Order', isFor: isDatabase, Component: Order },
    { id: 'sql', title: 'SQL', isFor: isDatabase, Component: Sql },
    { id: 'books', title: 'Accounts', isFor: isShop, Component: Books },
    { id: 'disks', title: 'Disks', isFor: isShop, Component: Disks },
  ],
  actions: afterFirstPaint(async () => {
    const { shopOffers } = await import('./shop/actions.ts')
    return (view: TransactionsView, id: string) => (view.shop === null ? [] : shopOffers(view.shop, id))
  }),
  page: { noun: { one: 'process', many: 'processes' }, without: ['metrics'] },
  legend: async () => {
    const [ofDatabase, ofShop] = await Promise.all([import('./database/legend.tsx'), import('./shop/legend.tsx')])
    return [...ofDatabase.legend, ...ofShop.shopLegend]
  },
  describe: (view, _world, id) => describe(view, id),
}

function Stage(props: Props) {
  const { database, shop } = props.view
  if (shop !== null) return <ShopStage {...props} shop={shop} />
  return database === null ? null : <DatabaseStage {...props} database={database} />
}

function Editor(props: Props) {
  return useInputs(({ editor }) => editor !== undefined) && <SqlDialog {...props} />
}
