// Where the parts of the topology are drawn. Traffic goes from left to right: apps, databases, their helpers.
import type { Component } from '../types'
import { leads } from '../health'

export interface Box {
  component: Component
  x: number
  y: number
  width: number
  height: number
}

export interface Edge {
  from: string
  to: string
  path: string
}

export interface Layout {
  boxes: Box[]
  edges: Edge[]
  height: number
  /** small is set if apps are shown on one line, because there are many. */
  small: boolean
}

export const head = 34
export const row = 24
const gap = 14
const between = 36
const database = { width: 226, helper: 176 }
const manyApps = 20

const tall = (component: Component) => head + row * Math.max(component.members.length, component.expected, 1) + 6

/** ranks returns the column of each app. Those that use no other app are in the last one, beside the databases. */
export function ranks(apps: Component[]): Map<string, number> {
  const depths = new Map<string, number>()
  const depth = (app: Component, users: Component[]): number => {
    const known = depths.get(app.name)
    if (known !== undefined) return known
    // The spec can have a cycle.
    const used = apps.filter((one) => app.needs?.includes(one.name) && !users.includes(one))
    const own = used.length ? 1 + Math.max(...used.map((one) => depth(one, [...users, one]))) : 0
    depths.set(app.name, own)
    return own
  }
  const deepest = Math.max(0, ...apps.map((app) => depth(app, [app])))
  return new Map([...depths].map(([name, own]) => [name, deepest - own]))
}

/** arrange places all components in the width. */
export function arrange(components: Component[], width: number): Layout {
  const apps = components.filter((component) => component.app)
  const others = ['postgres', 'redis', 'etcd', 'sentinel']
    .map((name) => components.find((component) => !component.app && component.name === name))
    .filter((component): component is Component => component !== undefined && component.expected > 0)
  const small = apps.length > manyApps
  const wide = width >= 860
  const boxes = wide ? arrangeWide(apps, others, width, small) : arrangeNarrow(apps, others, width, small)
  const height = Math.max(0, ...boxes.map((box) => box.y + box.height))
  return { boxes, edges: wide ? edges(boxes) : [], height, small }
}

const appHeight = (small: boolean) => (small ? 28 : 46)

function arrangeWide(apps: Component[], others: Component[], width: number, small: boolean): Box[] {
  const boxes: Box[] = []
  const at = { postgres: 0, redis: 0, etcd: 1, sentinel: 1 } as Record<string, number>
  const used = [0, 0]
  const sizes = [database.width, database.helper]
  const start = apps.length ? width - database.width - database.helper - between : 0
  const left = [start, start + database.width + between]
  // A helper is beside its database.
  const rows = [
    ['postgres', 'etcd'],
    ['redis', 'sentinel'],
  ]
  for (const names of rows) {
    const top = Math.max(...used)
    for (const component of others.filter((other) => names.includes(other.name))) {
      const column = at[component.name]
      const height = tall(component)
      boxes.push({ component, x: left[column], y: top, width: sizes[column], height })
      used[column] = top + height + gap
    }
  }
  const space = start - between
  const tallest = Math.max(...used, 260) - gap
  return apps.length ? [...arrangeApps(apps, space, tallest, small), ...boxes] : boxes
}

function arrangeApps(apps: Component[], space: number, tallest: number, small: boolean): Box[] {
  const height = appHeight(small)
  const step = height + (small ? 6 : gap)
  const byRank = ranks(apps)
  const last = Math.max(0, ...byRank.values())
  const perColumn = Math.max(1, Math.floor((tallest + gap) / step))
  const columns: Component[][] = []
  for (let rank = 0; rank <= last; rank++) {
    const own = apps.filter((app) => byRank.get(app.name) === rank)
    for (let i = 0; i < own.length; i += perColumn) columns.push(own.slice(i, i + perColumn))
  }
  const most = Math.max(1, Math.floor((space + gap) / (130 + gap)))
  const wanted = columns.length > most ? grid(apps, most) : columns
  const margin = wanted.length > 4 ? gap : between
  const width = Math.min(220, (space - margin * (wanted.length - 1)) / Math.max(1, wanted.length))
  return wanted.flatMap((column, i) => {
    const used = column.length * step - (step - height)
    const top = small ? 0 : Math.max(0, (Math.min(tallest, 260) - used) / 2)
    return column.map((component, k) => ({ component, x: i * (width + margin), y: top + k * step, width, height }))
  })
}

/** grid distributes apps evenly, without regard to who uses whom. */
function grid(apps: Component[], columns: number): Component[][] {
  const rows = Math.ceil(apps.length / columns)
  return Array.from({ length: Math.ceil(apps.length / rows) }, (_, i) => apps.slice(i * rows, (i + 1) * rows))
}

function arrangeNarrow(apps: Component[], others: Component[], width: number, small: boolean): Box[] {
  const boxes: Box[] = []
  const place = (list: Component[], least: number, heightOf: (component: Component) => number, top: number) => {
    const columns = Math.max(1, Math.min(list.length, Math.floor((width + gap) / (least + gap))))
    const each = (width - gap * (columns - 1)) / columns
    const used = Array.from({ length: columns }, () => top)
    list.forEach((component, i) => {
      const column = i % columns
      const height = heightOf(component)
      boxes.push({ component, x: column * (each + gap), y: used[column], width: each, height })
      used[column] += height + (small && component.app ? 6 : gap)
    })
    return Math.max(top, ...used)
  }
  const top = place(apps, 150, () => appHeight(small), 0)
  place(others, 200, tall, top)
  return boxes
}

/** edges connects each component with those that it uses. Those to a database lead to the member that takes writes. */
function edges(boxes: Box[]): Edge[] {
  const list: Edge[] = []
  for (const from of boxes) {
    for (const name of from.component.needs ?? []) {
      const to = boxes.find((box) => box.component.name === name)
      if (to && to !== from) list.push({ from: from.component.name, to: name, path: curve(from, to) })
    }
  }
  return list
}

function curve(from: Box, to: Box): string {
  const side = Math.sign(to.x - from.x) // 0 in the same column, where the line leaves and arrives on the right
  const start = [side < 0 ? from.x : from.x + from.width, from.y + Math.min(from.height, head) / 2]
  const end = [side > 0 ? to.x : to.x + to.width, to.y + entry(to)]
  const bend = Math.max(16, Math.abs(end[0] - start[0]) / 2)
  const points = [start, [start[0] + (side || 1) * bend, start[1]], [end[0] - (side || -1) * bend, end[1]], end]
  const [first, ...others] = points.map((point) => point.map((n) => Math.round(n * 10) / 10).join(' '))
  return `M${first}C${others.join(' ')}`
}

/** entry returns the height at which lines arrive: at the member that takes writes. */
function entry(to: Box): number {
  const leader = to.component.members.findIndex(leads)
  if (to.component.app) return Math.min(to.height, head) / 2
  return leader < 0 ? head / 2 : head + row * leader + row / 2
}
