import './overview.css'
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { Component, History, Mark, Resources, State } from '../types'
import { useFetch } from '../api'
import { choose, useAddress } from '../address'
import { moment } from '../time'
import { amount } from '../units'
import { Around } from './around'
import { Axis } from './axis'
import { useHistory, useNow } from './history'
import { faults, replay, silences } from './replay'
import { Selection } from './selection'
import { Topology } from './topology'

const spans: [string, number][] = [
  ['5 minutes', 300],
  ['15 minutes', 900],
  ['1 hour', 3600],
  ['6 hours', 21_600],
  ['1 day', 86_400],
  ['7 days', 604_800],
]

/** speed is how many seconds pass in a second while the past is played. */
const speed = 4

/** Overview shows how the environment is, or how it was at a chosen moment. */
export function Overview({ state }: { state: State }) {
  if (!state.components.length) return <p class="sorry">The environment appears here once it runs.</p>
  return <Running state={state} />
}

function Running({ state }: { state: State }) {
  const { query } = useAddress()
  const [at, move] = useMoment(query.get('at') ?? '')
  const live = at === 0
  const now = useNow(live)
  const span = 1000 * (Number(query.get('span')) || 900)
  const to = live ? now : endOf(at, Date.parse(query.get('to') ?? '') || now, span, now)
  const from = to - span
  const { history, trouble } = useHistory(state, { from, to, live })
  const components = useMemo(
    () => (live ? state.components : replay(state.components, ran(history, at) ? history.members : [], at)),
    [live, state, history, at],
  )
  const { data: resources } = useFetch<Resources>(live ? '/api/resources' : '', 10_000)
  const notes = useMemo(
    () => (live && resources ? trafficOf(components, resources) : new Map()),
    [live, resources, components],
  )
  const selected = query.get('on') ?? ''
  const hit = live ? hitNow(state) : hitThen(history.marks, from, to, at)
  const times = history.marks.map((mark) => Date.parse(mark.time))
  const earlier = () => move(times.findLast((time) => time < (at || now) - 999) ?? from)
  const later = () => move(times.find((time) => time > at + 999) ?? (to < now - 999 ? to : 0))
  const [playing, play] = useState(false)
  useEffect(() => {
    if (live) play(false)
    if (live || !playing) return undefined
    const timer = setTimeout(() => move(at + 1000 < now ? at + 1000 : 0), 1000 / speed)
    return () => clearTimeout(timer)
  }, [playing, at])
  return (
    <div class={`overview ${live ? '' : 'past'} ${live && (state.trouble ?? state.operator) ? 'stale' : ''}`}>
      <Topology components={components} selected={selected} notes={notes} hit={hit} />
      <Selection state={state} components={components} selected={selected} live={live} resources={resources} />
      <div class="controls">
        <b>{live ? 'Now' : moment(at)}</b>
        {!live && (
          <button class="main" onClick={() => move(0)}>
            Back to now
          </button>
        )}
        {!live && <button onClick={() => play(!playing)}>{playing ? 'Pause' : `Play ${speed}×`}</button>}
        <button onClick={earlier}>‹ Earlier event</button>
        <button onClick={later} disabled={live}>
          Later event ›
        </button>
        <label>
          Show{' '}
          <select value={span / 1000} onChange={(event) => choose({ span: event.currentTarget.value })}>
            {spans.map(([name, seconds]) => (
              <option key={seconds} value={seconds}>
                {name}
              </option>
            ))}
          </select>
        </label>
        {trouble && <span class="soft">The past is not known: {trouble.what}</span>}
      </div>
      <Axis
        history={history}
        apps={components.filter((one) => one.app).map((one) => one.name)}
        from={from}
        to={to}
        at={live ? to : at}
        live={live}
        onMove={(time) => move(time, to)}
      />
      <Around at={at} marks={history.marks} />
    </div>
  )
}

/** ran reports whether the environment ran at a time. */
const ran = ({ lines }: History, at: number): boolean =>
  !silences(lines).some((band) => band.from <= at && at < band.to)

/** endOf returns the end of the axis. If the moment is not between the wanted ends, it is in the middle. */
function endOf(at: number, wanted: number, span: number, now: number): number {
  return at > wanted - span && at <= wanted ? wanted : Math.min(now, at + span / 2)
}

/** useMoment returns the chosen moment; 0 is now. The slider moves faster than browsers let the address change. */
function useMoment(inAddress: string): [number, (time: number, end?: number) => void] {
  const [chosen, setChosen] = useState<{ at: number; end?: number }>()
  // Not after the paint, where it would undo a move that came before.
  useLayoutEffect(() => setChosen(undefined), [inAddress])
  useEffect(() => {
    if (!chosen) return undefined
    const write = () => {
      const { at, end } = chosen
      const text = (time: number) => new Date(time).toISOString()
      choose({ at: at && text(at), ...(at ? end && { to: text(end) } : { to: '' }) } as Record<string, string>, true)
      setChosen(undefined)
    }
    const timer = setTimeout(write, 300)
    return () => clearTimeout(timer)
  }, [chosen])
  return [chosen ? chosen.at : Date.parse(inAddress) || 0, (at, end) => setChosen({ at, end })]
}

/** trafficOf returns what the pods of each app send and receive. */
function trafficOf(components: Component[], { traffic }: Resources): Map<string, string> {
  const notes = new Map<string, string>()
  for (const component of components) {
    const own = component.members.flatMap((member) => traffic[member.name] ?? [])
    const sum = own.reduce((total, pod) => total + pod.received + pod.sent, 0)
    if (own.length) notes.set(component.name, `${amount(sum)}/s`)
  }
  return notes
}

function hitNow(state: State): Map<string, string> {
  const hit = new Map<string, string>()
  for (const fault of state.faults) {
    for (const pod of fault.active ? (fault.pods ?? []) : []) hit.set(pod, fault.kind.toLowerCase())
  }
  return hit
}

/** hitThen finds the members that a fault's description names. */
function hitThen(marks: Mark[], from: number, to: number, at: number): Map<string, string> {
  const active = faults(marks, from, to).filter((band) => band.from <= at && at < band.to)
  return new Map(
    active.flatMap((band) => band.text.match(/\b[a-z][-a-z0-9]*-\w+\b/g) ?? []).map((pod) => [pod, 'fault']),
  )
}
